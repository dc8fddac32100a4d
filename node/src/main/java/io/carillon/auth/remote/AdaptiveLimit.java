package io.carillon.auth.remote;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * How many concurrent calls a service can handle. By Little's law, a node that has no more calls in
 * flight than were answered within a window keeps their latency near that window, however many
 * nodes share the service. As in TCP, the limit doubles with each round trip until then, and
 * restarts when idle. Not thread-safe.
 */
final class AdaptiveLimit {
    private static final int INITIAL = 4;
    private static final int HANGING_MAX = 16;

    /** A service that sheds load thus rejects about one call in twelve. */
    private static final double RECOVERY_PER_RESPONSE = 1.0 / 12;

    private static final long LATENCY_MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int max;
    private final long timeoutNanos;
    private final double queueingShare;
    private final Deque<Long> responseTimes = new ArrayDeque<>();
    private double ceiling;
    private int timeoutsSinceAnswer;

    /** Extra slots for requests that hang although the service is fast. */
    private int hanging;

    // The lowest latency of the previous and the current period, and of the current one alone.
    private long baseLatency;
    private long recentLatency;
    private long periodStart;

    /**
     * {@code queueingShare} is the part of a call's spare time that it may spend in the service's
     * queue.
     */
    AdaptiveLimit(int max, long timeoutNanos, double queueingShare, long now) {
        this.max = max;
        this.timeoutNanos = timeoutNanos;
        this.queueingShare = queueingShare;
        ceiling = max;
        baseLatency = timeoutNanos;
        recentLatency = timeoutNanos;
        periodStart = now;
    }

    private long window() {
        return baseLatency + (long) ((timeoutNanos - baseLatency) * queueingShare);
    }

    int get(long now) {
        long window = window();
        while (!responseTimes.isEmpty() && now - responseTimes.getFirst() > window) {
            responseTimes.removeFirst();
        }
        return Math.min(
                max,
                hanging + Math.min((int) ceiling, Math.max(INITIAL, responseTimes.size() + 1)));
    }

    void answered(long now, long latencyNanos) {
        if (responseTimes.size() == max) {
            responseTimes.removeFirst();
        }
        responseTimes.addLast(now);
        ceiling = Math.min(max, ceiling + RECOVERY_PER_RESPONSE);
        // An overloaded service would still be working on the calls that timed out.
        if (latencyNanos < timeoutNanos / 10) {
            hanging = Math.min(HANGING_MAX, hanging + timeoutsSinceAnswer);
        } else if (latencyNanos > window()) {
            hanging /= 2;
        }
        timeoutsSinceAnswer = 0;
        observe(now, latencyNanos);
    }

    /** Retires the slot of a call that was rejected or timed out. */
    void overloaded(long now, int stillRunning, boolean timedOut) {
        if (timedOut) {
            timeoutsSinceAnswer = Math.min(INITIAL, timeoutsSinceAnswer + 1);
        } else {
            hanging /= 2;
        }
        ceiling = Math.max(1, Math.min(ceiling - 1, stillRunning));
        observe(now, 0); // the lowest latency may have included queueing
    }

    private void observe(long now, long latencyNanos) {
        if (now - periodStart > LATENCY_MEMORY_NANOS) {
            hanging /= 2;
            periodStart = now;
            baseLatency = recentLatency;
            recentLatency = timeoutNanos;
        }
        recentLatency = Math.min(recentLatency, latencyNanos);
        baseLatency = Math.min(baseLatency, latencyNanos);
    }
}
