package io.carillon.check.judge;

import java.util.HashMap;
import java.util.Map;

/** Matches topic filters against topics, and caches each result. One thread. */
final class Filters {
    private final Map<String, Map<String, Boolean>> known = new HashMap<>();

    /** True if the filter matches. A shared subscription matches by its inner filter. */
    boolean matches(String filter, String topic) {
        return known.computeIfAbsent(filter, _ -> new HashMap<>())
                .computeIfAbsent(topic, _ -> compare(pattern(filter).split("/"), topic.split("/")));
    }

    static boolean isShared(String filter) {
        return filter.startsWith("$share/");
    }

    private static String pattern(String filter) {
        return isShared(filter) ? filter.split("/", 3)[2] : filter;
    }

    private static boolean compare(String[] pattern, String[] topic) {
        for (int i = 0; i < pattern.length; i++) {
            if (pattern[i].equals("#")) {
                return true;
            }
            if (i == topic.length || !(pattern[i].equals("+") || pattern[i].equals(topic[i]))) {
                return false;
            }
        }
        return pattern.length == topic.length;
    }
}
