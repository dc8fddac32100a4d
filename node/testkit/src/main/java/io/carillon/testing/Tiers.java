package io.carillon.testing;

/** For parameterized tests of which only some arguments belong in the default tier. */
public final class Tiers {
    private Tiers() {}

    /** False in a plain {@code mvn verify}; true with {@code -Pall} and outside Maven. */
    public static boolean includesClusters() {
        return Boolean.parseBoolean(System.getProperty("tests.all", "true"));
    }
}
