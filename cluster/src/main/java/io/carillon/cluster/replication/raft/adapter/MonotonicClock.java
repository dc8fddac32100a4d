package io.carillon.cluster.replication.raft.adapter;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/** A monotonic clock in milliseconds, which starts with the process. */
public enum MonotonicClock implements InstantSource {
    SINCE_START;

    private final long startNanos = System.nanoTime();

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }
}
