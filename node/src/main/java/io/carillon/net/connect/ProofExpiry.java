package io.carillon.net.connect;

import io.carillon.net.loop.Timeouts;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Ends a connection when the proof of who its client is ends, such as a token or a certificate. On
 * the event loop.
 */
final class ProofExpiry extends Timeouts.Entry {
    /** Longer than {@link Timeouts} takes, and its nanoseconds are a number. */
    private static final Duration LONG = Duration.ofDays(36_500);

    private final Runnable expired;

    private ProofExpiry(Runnable expired) {
        this.expired = expired;
    }

    /**
     * Starts at once; null for proofs without an end, as most are.
     *
     * @param ends of all that it has shown, null for one without; the first counts
     * @param expired ends the connection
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
