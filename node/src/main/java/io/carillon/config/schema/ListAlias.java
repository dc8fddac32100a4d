package io.carillon.config.schema;

import java.util.regex.Pattern;

/**
 * A list under the key {@code filter} stands for {@code filters}. They are two keys because a comma
 * in a released {@code filter} is part of the topic.
 */
public final class ListAlias {
    private static final Pattern FILTER =
            Pattern.compile("(streams|workQueues)\\.[^.]+\\.filters?");

    private ListAlias() {}

    /** The key that takes a list which was given under this path. */
    public static String ofList(String path) {
        return path.endsWith(".filter") ? counterpart(path) : path;
    }

    /** The other key of the pair; the path itself if there is none. */
    public static String counterpart(String path) {
        if (!FILTER.matcher(path).matches()) {
            return path;
        }
        return path.endsWith("s") ? path.substring(0, path.length() - 1) : path + "s";
    }
}
