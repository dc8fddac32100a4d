package io.carillon.check.fleet;

import java.util.random.RandomGenerator;

/** Exponential backoff with jitter between connection attempts. */
final class Backoff {
    private static final int FIRST_MILLIS = 2_000;
    private static final int MAX_MILLIS = 16_000;

    private int ceilingMillis = FIRST_MILLIS;

    int nextMillis(RandomGenerator random) {
        int millis = random.nextInt(ceilingMillis / 10, ceilingMillis);
        ceilingMillis = Math.min(MAX_MILLIS, 2 * ceilingMillis);
        return millis;
    }

    void reset() {
        ceilingMillis = FIRST_MILLIS;
    }
}
