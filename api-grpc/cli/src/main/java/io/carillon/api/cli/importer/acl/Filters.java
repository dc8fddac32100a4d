package io.carillon.api.cli.importer.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The syntax of topic filters. */
public final class Filters {

    private Filters() {}

    /** True for a filter that an access rule may have. */
    public static boolean isValid(String filter) {
        String[] levels = filter.split("/", -1);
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

    public static boolean startsWithWildcard(String filter) {
        return filter.startsWith("+") || filter.startsWith("#");
    }
}
