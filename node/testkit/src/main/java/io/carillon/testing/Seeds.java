package io.carillon.testing;

import java.util.stream.LongStream;

/**
 * Seeds for randomized tests. Builds use the fixed ones that a test passes. {@code
 * -Dcarillon.firstSeed=S} replaces them with S, and {@code -Dcarillon.seeds=N} with N consecutive
 * seeds.
 */
public final class Seeds {
    private static final String FIRST = "carillon.firstSeed";
    private static final String COUNT = "carillon.seeds";

    private Seeds() {}

    public static LongStream of(long... fixed) {
        if (System.getProperty(FIRST) == null && System.getProperty(COUNT) == null) {
            return LongStream.of(fixed);
        }
        long first = Long.parseLong(System.getProperty(FIRST, "100000"));
        return LongStream.range(first, first + Long.parseLong(System.getProperty(COUNT, "1")));
    }

    /** The fixed seeds are those from {@code first} to {@code last}, inclusive. */
    public static LongStream range(long first, long last) {
        return of(LongStream.rangeClosed(first, last).toArray());
    }

    /** Like {@link #range}, but the default tier runs only the first quarter. */
    public static LongStream tiered(long first, long last) {
        return range(first, Tiers.includesClusters() ? last : first + (last - first) / 4);
    }

    /** For a test that is too slow to repeat. */
    public static long one(long fixed) {
        return of(fixed).findFirst().orElseThrow();
    }
}
