package io.carillon.bridge;

import io.carillon.remote.BackOff;
import java.util.random.RandomGenerator;

/**
 * When a bridge connects again. Errors back off. Network failures do not, unless that is
 * configured: a link that returns for only seconds would be gone again before the next attempt.
 */
final class ReconnectDelay {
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

    long afterConnection(Loss loss, long upMillis, boolean forwarded) {
        boolean useful = upMillis >= USEFUL_MILLIS;
        if (upMillis > STEADY_MILLIS || (loss == Loss.NETWORK && (useful || forwarded))) {
            reset();
        }
        if (loss == Loss.ERROR) {
            return errors.next();
        }
        return useful ? random.nextLong(JITTER_MILLIS) : fruitless.next();
    }

    void reset() {
        errors.reset();
        fruitless.reset();
    }
}
