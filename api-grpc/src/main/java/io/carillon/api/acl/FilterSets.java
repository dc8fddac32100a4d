package io.carillon.api.acl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Topic filters as sets of topics. */
public final class FilterSets {
    private FilterSets() {}

    /**
     * True if the first filter matches every topic that the second does. A topic is also a filter.
     */
    public static boolean covers(String wide, String narrow) {
        return narrow.equals(intersection(wide, narrow));
    }

    /** A filter for topics that both certainly match; null if there are none. */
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
        return filter.startsWith("$");
    }

    private static String[] levels(String filter) {
        return filter.split("/", -1);
    }
}
