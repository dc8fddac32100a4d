package io.carillon.topic;

import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a filter's wildcards. For a given shape at most one filter matches a topic, so
 * filters can be looked up by key or by hash, without a trie.
 *
 * @param bits one bit for each {@code +} level, the number of levels before {@code #}, and {@code
 *     #}
 */
public record FilterShape(long bits) {
    static final int HASH_BITS = 40;
    static final long NO_MATCH = -1;

    private static final int LEVELS_MAX = 56;
    private static final long MULTI_LEVEL = 1L << 62;
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    /** Null for a shared subscription, and for a filter with too many levels. */
    public static @Nullable FilterShape of(TopicFilter filter) {
        String pattern = filter.pattern();
        long plusLevels = 0;
        int levels = 1;
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) == '/') {
                levels++;
            } else if (pattern.charAt(i) == '+') {
                plusLevels |= 1L << (levels - 1);
            }
        }
        if (filter.isShared() || levels > LEVELS_MAX) {
            return null;
        }
        boolean multiLevel = pattern.endsWith("#");
        long count = levels - (multiLevel ? 1L : 0L);
        return new FilterShape(count << LEVELS_MAX | (multiLevel ? MULTI_LEVEL : 0) | plusLevels);
    }

    /** The filter of this shape that matches the topic, or null if there is none. */
    public @Nullable String filterFor(Topic topic) {
        if (hash(topic.utf8()) == NO_MATCH) {
            return null;
        }
        String[] levels = topic.levels();
        StringJoiner filter = new StringJoiner("/");
        for (int level = 0; level < levels(); level++) {
            filter.add(isPlus(level) ? "+" : levels[level]);
        }
        return (isMultiLevel() ? filter.add("#") : filter).toString();
    }

    /** Hashes the literal levels of a topic or filter. Stored and sent, so it must never change. */
    long hash(byte[] path) {
        if (path[0] == '$' && (levels() == 0 || isPlus(0))) {
            return NO_MATCH;
        }
        long hash = mix(bits);
        int at = 0;
        for (int level = 0; level < levels(); level++, at++) {
            if (at > path.length) {
                return NO_MATCH;
            }
            for (; at < path.length && path[at] != '/'; at++) {
                hash = isPlus(level) ? hash : (hash ^ path[at]) * FACTOR;
            }
            hash = mix(hash);
        }
        return isMultiLevel() || at > path.length ? hash >>> (Long.SIZE - HASH_BITS) : NO_MATCH;
    }

    private static long mix(long value) {
        return (value ^ value >>> 32) * FACTOR;
    }

    private int levels() {
        return (int) (bits >>> LEVELS_MAX) & 0x3F;
    }

    private boolean isPlus(int level) {
        return (bits >>> level & 1) != 0;
    }

    private boolean isMultiLevel() {
        return (bits & MULTI_LEVEL) != 0;
    }
}
