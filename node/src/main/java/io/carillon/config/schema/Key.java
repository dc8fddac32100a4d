package io.carillon.config.schema;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One key of the configuration.
 *
 * @param path dotted; one segment may be {@code *}, which stands for a name that the user chooses
 * @param type the type of its value
 * @param standard the text of its default in canonical form, or null if it has none
 * @param example the default, or a sample value
 * @param kind its further properties
 * @param comment one line that says what it does, without a final period
 * @param defaulting whether {@code standard} is the whole default, or only its base
 */
public record Key<T>(
        String path,
        ValueType<T> type,
        @Nullable String standard,
        String example,
        Kind kind,
        String comment,
        Default defaulting) {
    /** Selects a default that is not a fixed value, as omitting the key does. */
    public static final String AUTO = "auto";

    /** How a key behaves while it is not set. */
    public enum Default {
        FIXED,
        /** Computed at startup from the host or other keys; setting that value changes nothing. */
        DERIVED,
        /** The default behaves unlike any value that can be set. */
        ADAPTIVE,
        /**
         * Like {@link #ADAPTIVE}, for a name that the host supplies. Here {@code auto} is an
         * ordinary name.
         */
        DETECTED
    }

    public Key(
            String path,
            ValueType<T> type,
            @Nullable String standard,
            String example,
            Kind kind,
            String comment) {
        this(path, type, standard, example, kind, comment, Default.FIXED);
    }

    public enum Kind {
        PLAIN,
        /** Its value is never shown. */
        SECRET,
        /** A shard's leader applies its own value, so nodes compare their values. */
        CLUSTER_WIDE
    }

    public boolean takesAuto() {
        return defaulting == Default.DERIVED || defaulting == Default.ADAPTIVE;
    }

    /** Whether setting the key to its effective value differs from omitting it. */
    public boolean adapts() {
        return defaulting == Default.ADAPTIVE || defaulting == Default.DETECTED;
    }

    public boolean isAuto(@Nullable String text) {
        return takesAuto() && AUTO.equals(text);
    }

    /** The text that has the same effect as omitting the key, or null if there is none. */
    public @Nullable String writtenDefault() {
        return takesAuto() ? AUTO : standard;
    }

    public boolean secret() {
        return kind == Kind.SECRET;
    }

    /** A value as it may be shown. */
    public String display(T value) {
        return secret() ? Masking.MASK : type.display(value);
    }

    /** True if the text has a mask where {@link #display} would put one. */
    boolean isMasked(String text) {
        try {
            return text.contains(Masking.MASK)
                    && display(type.parse(text.replace(Masking.MASK, "secret"))).equals(text);
        } catch (InvalidValue _) {
            return false;
        }
    }

    public String path(String name) {
        return path.replace("*", name);
    }

    /** True if one segment of the path is a name that the user chooses. */
    public boolean isNamed() {
        return path.contains(".*.");
    }

    public String section() {
        return path.substring(0, path.indexOf('.'));
    }

    /** The environment variable of a path: its dots and dashes become {@code _}. */
    public static String variable(String path) {
        return "CARILLON_" + path.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
