package io.carillon.config.schema;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Joins and splits comma-separated lists. A comma within an item is escaped with a backslash.
 * Backslashes are doubled only where a comma follows them.
 */
public final class Items {
    private Items() {}

    public static String join(String separator, List<String> items) {
        StringBuilder joined = new StringBuilder();
        for (Iterator<String> rest = items.iterator(); rest.hasNext(); ) {
            String item = rest.next();
            int backslashes = 0;
            for (int i = 0; i < item.length(); i++) {
                char c = item.charAt(i);
                if (c == ',') {
                    joined.repeat('\\', backslashes + 1);
                }
                backslashes = c == '\\' ? backslashes + 1 : 0;
                joined.append(c);
            }
            if (rest.hasNext()) {
                joined.repeat('\\', backslashes).append(separator);
            }
        }
        return joined.toString();
    }

    public static List<String> split(String text) {
        List<String> items = new ArrayList<>();
        StringBuilder item = new StringBuilder();
        int backslashes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ',') {
                // Half of the backslashes, rounded up, are escapes.
                item.setLength(item.length() - (backslashes + 1) / 2);
                if (backslashes % 2 == 0) {
                    items.add(item.toString());
                    item.setLength(0);
                    backslashes = 0;
                    continue;
                }
            }
            backslashes = c == '\\' ? backslashes + 1 : 0;
            item.append(c);
        }
        items.add(item.toString());
        return items;
    }
}
