package io.carillon.cluster.protocol;

import io.carillon.cluster.Incarnation;
import io.carillon.loop.AnyThread;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The incarnations of members, identified by their ranges of connection numbers, which lie far
 * apart. There is about one entry per member.
 */
@AnyThread
public final class LiveIncarnations {
    /** More connection numbers than one incarnation can use. */
    private static final long NUMBERS_MAX = 1L << 40;

    private final Set<Long> firstNumbers = ConcurrentHashMap.newKeySet();

    /** The negative ID under which an incarnation numbers its publications. */
    public static long source(Incarnation start) {
        return Long.MIN_VALUE | start.random() * 31 + start.boot();
    }

    /** The first connection number of the incarnation with that ID. */
    public static long firstConnection(long source) {
        return source >>> 2;
    }

    void joined(Incarnation start) {
        joined(source(start));
    }

    public void joined(long source) {
        firstNumbers.add(firstConnection(source));
    }

    void left(Incarnation start) {
        firstNumbers.remove(firstConnection(source(start)));
    }

    /** True if a live incarnation has opened the connection with that number. */
    public boolean has(long connection) {
        for (long first : firstNumbers) {
            if (connection >= first && connection - first < NUMBERS_MAX) {
                return true;
            }
        }
        return false;
    }
}
