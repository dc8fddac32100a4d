package io.carillon.topic;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Splits UTF-8 topics and filters at slashes, without copying. Levels are hashed with a secret
 * seed, because clients choose them and must not be able to cause collisions.
 */
final class Levels {
    private static final long SEED = ThreadLocalRandom.current().nextLong();
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private Levels() {}

    /**
     * Scans the level that starts at an index. Returns its end in the upper half and its hash in
     * the lower.
     */
    static long scan(byte[] path, int from) {
        long hash = SEED;
        int to = from;
        while (to < path.length && path[to] != '/') {
            hash = (hash ^ path[to++]) * FACTOR;
        }
        return (long) to << 32 | hash >>> 32;
    }

    static int end(long scan) {
        return (int) (scan >>> 32);
    }

    static int hash(long scan) {
        return (int) scan;
    }

    /** True if the level is this one character, as both wildcards are. */
    static boolean isChar(byte[] path, int from, int to, char wildcard) {
        return to == from + 1 && path[from] == wildcard;
    }
}
