package io.carillon.timing;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Lets a recurring log line through once a minute. Thread-safe. */
public final class ThrottledLog {
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int KINDS_MAX = 256;

    private final Map<String, Long> loggedAt = new HashMap<>();

    public boolean isDue() {
        return isDue("", System.nanoTime());
    }

    public synchronized boolean isDue(String kind, long nowNanos) {
        Long last = loggedAt.get(kind);
        if (last != null && nowNanos - last < REPEAT_NANOS) {
            return false;
        }
        if (loggedAt.size() >= KINDS_MAX) {
            loggedAt.clear();
        }
        loggedAt.put(kind, nowNanos);
        return true;
    }
}
