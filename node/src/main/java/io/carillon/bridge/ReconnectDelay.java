package io.carillon.bridge;

import io.carillon.remote.BackOff;
import java.util.random.RandomGenerator;

/**
 * When a bridge connects again. Errors back off. Network failures do not, unless that is
 * configured: a link that returns for only seconds would be gone again before the next attempt.
 */
final class ReconnectDelay {
    private static final long TAKEOVER_MILLIS = 500;
    private static final long USEFUL_MILLIS = 2_000;
    private static final long STEADY_MILLIS = 10_000;
    private static final long JITTER_MILLIS = 100;
    private static final long POLL_MILLIS = 1_000;
    private static final long FRUITLESS_MILLIS = 4_000;

    private final RandomGenerator random;
    private final BackOff errors;
    private final BackOff unreachable;

    /** Connections that closed at once; each has cost a handshake. */
    private final BackOff fruitless;

    ReconnectDelay(long millisMax, boolean isConfigured, RandomGenerator random) {
        this.random = random;
        errors = new BackOff(millisMax, random);
        unreachable = isConfigured ? errors : new BackOff(POLL_MILLIS, random);
        fruitless = isConfigured ? errors : new BackOff(FRUITLESS_MILLIS, random);
    }

    long afterAttempt(Loss loss) {
        return (loss == Loss.NETWORK ? unreachable : errors).next();
    }

    long afterConnection(Loss loss, long upMillis, long roundTripMillis, boolean forwarded) {
        // Of two bridges with one client ID, one returns at once and the other backs off.
        boolean brief = upMillis < TAKEOVER_MILLIS + 4 * roundTripMillis;
        if (loss == Loss.ERROR ? upMillis <= STEADY_MILLIS : brief && loss == Loss.CLOSED_IDLE) {
            return errors.next();
        }
        if (upMillis < USEFUL_MILLIS && !forwarded) {
            return fruitless.next();
        }
        reset();
        return loss == Loss.ERROR || brief ? errors.next() : random.nextLong(JITTER_MILLIS);
    }

    void reset() {
        errors.reset();
        fruitless.reset();
    }
}
