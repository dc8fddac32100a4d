package io.carillon.api;

import java.util.Comparator;

/**
 * The order of topics and filters in pages: level by level, by Unicode code point. So a topic's
 * children follow it directly.
 */
public final class TopicOrder implements Comparator<String> {
    public static final TopicOrder INSTANCE = new TopicOrder();

    private static final int SURROGATES = 0xD800;
    private static final int BEHIND_SURROGATES = 0xE000;

    private TopicOrder() {}

    @Override
    public int compare(String a, String b) {
        int length = Math.min(a.length(), b.length());
        for (int i = 0; i < length; i++) {
            char x = a.charAt(i);
            char y = b.charAt(i);
            if (x != y) {
                return Integer.compare(place(x), place(y));
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    /**
     * A slash sorts as U+0000, which no topic contains. Surrogates sort last, like the code points
     * that they encode.
     */
    private static int place(char c) {
        if (c == '/') {
            return 0;
        }
        return c >= SURROGATES && c < BEHIND_SURROGATES ? c + 0x10000 : c;
    }
}
