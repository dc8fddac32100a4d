package io.carillon.net.subscribe;

import io.carillon.session.GrowingWindow;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a client receives a whole window within a period. Only then may its window grow, so
 * ordinary devices need no memory or write for that.
 */
final class BurstDetector {
    private static final int BURST_MAX = 64;
    private static final long PERIOD_NANOS =
            TimeUnit.MILLISECONDS.toNanos(GrowingWindow.PERIOD_MILLIS);

    private final int burst;
    private int sent;
    private long sinceNanos;

    BurstDetector(int window) {
        this.burst = Math.min(window, BURST_MAX);
    }

    /** Counts a message; true if it completes a burst. */
    boolean completesBurst(Ticker ticker) {
        if (sent == 0) {
            sinceNanos = ticker.nanoTime();
        }
        sent = (sent + 1) % burst;
        return sent == 0 && ticker.nanoTime() - sinceNanos < PERIOD_NANOS;
    }

    /** A small, fixed window gains nothing from a larger bound. */
    static boolean isUseful(int window, int ceiling) {
        return ceiling > window || ceiling >= BURST_MAX;
    }
}
