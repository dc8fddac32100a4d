package io.carillon.remote;

import java.util.random.RandomGenerator;

/**
 * The delay before the next try: twice as long each time, from a second up to a limit, of which a
 * random half is left out, so that many don't come back at the same moment.
 */
public final class BackOff {
    private static final long FIRST_MILLIS = 1_000;

    private final long millisMax;
    private final RandomGenerator random;
    private long nextMillis = FIRST_MILLIS;

    public BackOff(long millisMax, RandomGenerator random) {
        this.millisMax = millisMax;
        this.random = random;
    }

    /** The time until the next try. */
    public long next() {
        long most = Math.min(nextMillis, millisMax);
        nextMillis = Math.min(most * 2, millisMax);
        return most / 2 + random.nextLong(most / 2 + 1);
    }

    /** It went well: the next wait is the shortest again. */
    public void reset() {
        nextMillis = FIRST_MILLIS;
    }
}
