package io.carillon.bridge;

import io.carillon.net.listen.channel.SlowestLink;
import java.util.concurrent.TimeUnit;

/**
 * The lowest rate to expect of a link, which decides how much silence a large message explains. A
 * guess that is too high costs a reconnect, and is then lowered. Outlives connections.
 */
final class LinkRate {
    /** Less the headers of TCP and TLS. */
    static final double SLOWEST_BYTES_PER_MILLI = 0.8 * SlowestLink.BYTES_PER_SECOND / 1_000;

    private static final long SLOWEST_ROUND_TRIP_MILLIS =
            TimeUnit.NANOSECONDS.toMillis(SlowestLink.ROUND_TRIP_NANOS);
    private static final int SAMPLE_BYTES_MIN = 2 << 10;
    private static final int MARGIN = 4;
    private static final int MARGIN_AFTER_TIMEOUT = 8;

    private double bytesPerMilli;

    /** The size of the transfer that the rate is based on; 0 if there was none. */
    private long sampleBytes;

    void delivered(long bytes, long millis) {
        // A short transfer measures only the round trip, or a shaper's burst allowance.
        boolean lasted = millis > SLOWEST_ROUND_TRIP_MILLIS;
        if (bytes >= SAMPLE_BYTES_MIN && (lasted || bytes >= sampleBytes / 2)) {
            bytesPerMilli = (double) bytes / millis / MARGIN;
            sampleBytes = lasted ? bytes : Math.max(sampleBytes, bytes);
        }
    }

    /** The link is dead, or too slow for so many bytes in that time. */
    void timedOut(long bytes, long millis) {
        if (bytes >= SAMPLE_BYTES_MIN) {
            bytesPerMilli = (double) bytes / millis / MARGIN_AFTER_TIMEOUT;
            sampleBytes = bytes;
        }
    }

    /** Until it is measured, a link with half the round trip is presumed four times as fast. */
    long millisFor(long bytes, long roundTripMillis) {
        double closeness = (double) SLOWEST_ROUND_TRIP_MILLIS / Math.max(1, roundTripMillis);
        double guess = SLOWEST_BYTES_PER_MILLI * closeness * closeness;
        double rate = bytes < SAMPLE_BYTES_MIN ? 0 : sampleBytes == 0 ? guess : bytesPerMilli;
        return (long) (bytes / Math.max(SLOWEST_BYTES_PER_MILLI, rate));
    }
}
