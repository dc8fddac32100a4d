package io.carillon.cluster.lease;

import io.carillon.loop.Loop;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Ends the lease after this machine has been suspended. The monotonic clock may have stopped
 * meanwhile, so only the time of day shows it. Setting the clock forward has the same effect, and
 * the lease is then normally regained within a second. On the loop.
 */
public final class SleepGuard {
    private static final long TICK_MILLIS = 250;

    /** How far the two clocks may appear to move apart between ticks, even on a busy machine. */
    private static final long AHEAD_MILLIS_MAX = 500;

    private final Loop loop;
    private final InstantSource timeOfDay;
    private final LongSupplier monotonicMillis;
    private final Runnable slept;
    private long lastAheadMillis;

    private SleepGuard(
            Loop loop, InstantSource timeOfDay, LongSupplier monotonicMillis, Runnable slept) {
        this.loop = loop;
        this.timeOfDay = timeOfDay;
        this.monotonicMillis = monotonicMillis;
        this.slept = slept;
        this.lastAheadMillis = aheadMillis();
    }

    /**
     * Starts watching.
     *
     * @param monotonicMillis the clock that may stop during a suspension
     */
    public static void watch(
            Loop loop, InstantSource timeOfDay, LongSupplier monotonicMillis, Lease lease) {
        new SleepGuard(loop, timeOfDay, monotonicMillis, lease::doubt).tick();
    }

    private void tick() {
        long ahead = aheadMillis();
        if (ahead - lastAheadMillis > AHEAD_MILLIS_MAX) {
            slept.run();
        }
        lastAheadMillis = ahead;
        loop.schedule(TICK_MILLIS, this::tick);
    }

    private long aheadMillis() {
        return timeOfDay.millis() - monotonicMillis.getAsLong();
    }
}
