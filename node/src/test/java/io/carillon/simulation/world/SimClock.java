package io.carillon.simulation.world;

import io.netty.util.concurrent.Ticker;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** A machine's clocks. Drift affects both of them, and a step only the time of day. */
final class SimClock implements InstantSource, Ticker {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final World world;
    private long anchorMillis;
    private long anchorNanos;
    private long nanosPerMilli = NANOS_PER_MILLI;
    private long wallOffsetMillis;

    SimClock(World world) {
        this.world = world;
        anchorMillis = world.now();
        long uptimeMillis = 60_000L + world.upTo(1_000_000_000);
        anchorNanos = (uptimeMillis - world.skippedMillis()) * NANOS_PER_MILLI;
        wallOffsetMillis = world.epochMillis() - uptimeMillis;
    }

    void step(long millis) {
        wallOffsetMillis += millis;
    }

    void drift(long ppm) {
        anchorNanos += (world.now() - anchorMillis) * nanosPerMilli;
        anchorMillis = world.now();
        nanosPerMilli = NANOS_PER_MILLI + ppm;
    }

    /** The true time until the monotonic clock has that value. */
    long millisUntil(long nanos) {
        return Math.ceilDiv(nanos - nanoTime(), nanosPerMilli);
    }

    @Override
    public long nanoTime() {
        return anchorNanos
                + world.skippedMillis() * NANOS_PER_MILLI
                + (world.now() - anchorMillis) * nanosPerMilli;
    }

    @Override
    public long millis() {
        return nanoTime() / NANOS_PER_MILLI + wallOffsetMillis;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long initialNanoTime() {
        return 0;
    }

    @Override
    public void sleep(long delay, TimeUnit unit) {
        throw new UnsupportedOperationException("simulated code must not sleep");
    }
}
