package io.carillon.api.cli.importer.acl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Topic filters as sets of topics. A level with a placeholder, such as {@code %u}, is one that is
 * not known.
 */
public final class Filters {
    private static final Pattern PLACEHOLDER = Pattern.compile("%[uc]|\\$\\{[^}]*}");

    private Filters() {}

    /** True for a filter that an access rule may have. */
    public static boolean isValid(String filter) {
        String[] levels = levels(filter);
        for (int i = 0; i < levels.length; i++) {
            boolean wildcard =
                    levels[i].equals("+") || (levels[i].equals("#") && i == levels.length - 1);
            if (!wildcard && hasWildcard(levels[i])) {
                return false;
            }
        }
        return !filter.isEmpty() && filter.indexOf('\0') < 0 && !filter.startsWith("$share/");
    }

    public static boolean hasWildcard(String filter) {
        return filter.contains("+") || filter.contains("#");
    }

    /** True if the first matches each topic that the second does; a topic is a filter, too. */
    public static boolean covers(String wide, String narrow) {
        return narrow.equals(intersection(wide, narrow));
    }

    /** True if some topic may be matched by both. */
    static boolean overlap(String one, String other) {
        return intersection(widened(one), widened(other)) != null;
    }

    /** The filter with {@code +} for each level that has a placeholder. */
    public static String widened(String filter) {
        return Arrays.stream(levels(filter))
                .map(level -> PLACEHOLDER.matcher(level).find() ? "+" : level)
                .collect(Collectors.joining("/"));
    }

    /** The filter of the topics that both match for sure; null if there are none. */
    public static @Nullable String intersection(String one, String other) {
        if (isReserved(one) != isReserved(other)) {
            return null;
        } // [MQTT-4.7.2-1]
        String[] left = levels(one);
        String[] right = levels(other);
        List<String> both = new ArrayList<>();
        for (int i = 0; i < left.length || i < right.length; i++) {
            boolean leftOpen = i < left.length && left[i].equals("#");
            if (leftOpen || (i < right.length && right[i].equals("#"))) {
                String[] rest = leftOpen ? right : left;
                both.addAll(Arrays.asList(rest).subList(i, rest.length));
                break;
            }
            if (i >= left.length
                    || i >= right.length
                    || !(left[i].equals(right[i]) || left[i].equals("+") || right[i].equals("+"))) {
                return null;
            }
            both.add(left[i].equals("+") ? right[i] : left[i]);
        }
        return String.join("/", both);
    }

    private static boolean isReserved(String filter) {
        return filter.startsWith("$") && !filter.startsWith("${");
    }

    private static String[] levels(String filter) {
        return filter.split("/", -1);
    }
}
