package io.carillon.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version and commit of this build, which Maven writes to a resource. */
public final class Version {
    private static final Properties BUILD = read();

    /** Such as {@code 1.2.3}; {@code 0.0.0-dev} if compiled without Maven, as in an IDE. */
    public static final String TEXT = BUILD.getProperty("version", "0.0.0-dev");

    /** Eight hex digits, with {@code -dirty} for uncommitted changes; or {@code unknown}. */
    public static final String COMMIT = commit(BUILD.getProperty("commit", ""));

    public static final String WITH_COMMIT = TEXT + " (commit " + COMMIT + ")";

    private Version() {}

    private static String commit(String given) {
        return given.matches("[0-9a-f]{7,}(-dirty)?")
                ? given.replaceFirst("^(\\w{8})\\w+", "$1")
                : "unknown";
    }

    private static Properties read() {
        try (InputStream file = Version.class.getResourceAsStream("version.properties")) {
            Properties properties = new Properties();
            if (file != null) {
                properties.load(file);
            }
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException("version.properties cannot be read", e);
        }
    }
}
