package io.carillon.net.connect;

import io.carillon.net.loop.Timeouts;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection when its client's credentials expire, such as a token or a certificate. Used
 * on the event loop.
 */
final class ProofExpiry extends Timeouts.Entry {
    /**
     * Longer than any delay of {@link Timeouts}, but short enough for its nanoseconds to fit a
     * long.
     */
    private static final Duration LONG = Duration.ofDays(36_500);

    private final Runnable expired;

    private ProofExpiry(Runnable expired) {
        this.expired = expired;
    }

    /**
     * Starts the timer, or returns null if no credential expires, as is usual.
     *
     * @param ends the expiry of each credential, or null for one without; the earliest counts
     * @param expired closes the connection
     */
    static @Nullable ProofExpiry start(
            Timeouts timeouts, Instant now, Runnable expired, @Nullable Instant... ends) {
        Instant first = null;
        for (Instant end : ends) {
            if (end != null && (first == null || end.isBefore(first))) {
                first = end;
            }
        }
        if (first == null) {
            return null;
        }
        ProofExpiry expiry = new ProofExpiry(expired);
        Duration left = Duration.between(now, first);
        timeouts.set(
                expiry, left.compareTo(LONG) > 0 ? LONG.toNanos() : Math.max(0, left.toNanos()));
        return expiry;
    }

    @Override
    protected void timedOut() {
        expired.run();
    }
}
