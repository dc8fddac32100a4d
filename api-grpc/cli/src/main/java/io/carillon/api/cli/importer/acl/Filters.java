package io.carillon.api.cli.importer.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Topic filters as sets of topics. */
public final class Filters {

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
        return !filter.isEmpty()
                && filter.indexOf('\0') < 0
                && filter.getBytes(UTF_8).length <= 65_535;
    }

    public static boolean hasWildcard(String filter) {
        return filter.contains("+") || filter.contains("#");
    }

    /** True if the first matches each topic that the second does; a topic is a filter, too. */
    public static boolean covers(String wide, String narrow) {
        return narrow.equals(intersection(wide, narrow));
    }

    public static boolean startsWithWildcard(String filter) {
        return filter.startsWith("+") || filter.startsWith("#");
    }

    /** The filter of the topics that both match for sure; null if there are none. */
    private static @Nullable String intersection(String one, String other) {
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
        return filter.startsWith("$");
    }

    private static String[] levels(String filter) {
        return filter.split("/", -1);
    }
}
