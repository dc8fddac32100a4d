package io.carillon.config.schema;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One key of the configuration.
 *
 * @param path dotted; one segment may be {@code *}, which stands for a name that the user chooses
 * @param type what it takes
 * @param standard the text of its default in canonical form, or null if it has none
 * @param example the default, or a value that shows what the key takes
 * @param kind what else holds for it
 * @param comment one line that says what it does, without a full stop at its end
 */
public record Key<T>(
        String path,
        ValueType<T> type,
        @Nullable String standard,
        String example,
        Kind kind,
        String comment) {

    /** Kinds of keys. */
    public enum Kind {
        PLAIN,
        /** Its value is never shown. */
        SECRET,
        /** The leader of a shard applies its own value, so nodes compare theirs. */
        CLUSTER_WIDE
    }

    public boolean secret() {
        return kind == Kind.SECRET;
    }

    /** A value as it may be shown. */
    public String display(T value) {
        return secret() ? Masking.MASK : type.display(value);
    }

    /** The path with the user's name in place of {@code *}. */
    public String path(String name) {
        return path.replace("*", name);
    }

    /** True if one segment of the path is a name that the user chooses. */
    public boolean isNamed() {
        return path.contains(".*.");
    }

    /** The first segment of the path. */
    public String section() {
        return path.substring(0, path.indexOf('.'));
    }

    /** The environment variable of a path: its dots and dashes become {@code _}. */
    public static String variable(String path) {
        return "CARILLON_" + path.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
