package io.carillon.net.listen.channel;

import java.util.concurrent.TimeUnit;

/** The slowest link that the defaults support: 2,400 bit/s with a round trip of two seconds. */
public final class SlowestLink {
    public static final int BYTES_PER_SECOND = 300;
    public static final long ROUND_TRIP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private SlowestLink() {}

    public static long nanosFor(long bytes) {
        return TimeUnit.SECONDS.toNanos(bytes) / BYTES_PER_SECOND;
    }
}
