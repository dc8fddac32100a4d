package io.carillon.admin.message;

import io.carillon.net.connection.PublishRate;
import java.util.LinkedHashMap;

/** Applies {@code mqtt.publishRate} to each publish-only token on this node. */
final class TokenRates {
    /** More than can exist at once, so the oldest entry is that of a revoked or idle token. */
    private static final int TOKENS_MAX = 4_096;

    private final PublishRate rate;
    private final LinkedHashMap<String, PublishRate.Limiter> limiters =
            new LinkedHashMap<>(16, 0.75f, true);

    TokenRates(PublishRate rate) {
        this.rate = rate;
    }

    /** Counts a message; false, without counting it, while an MQTT client would be paused. */
    synchronized boolean tryAcquire(String token, int bytes) {
        PublishRate.Limiter limiter = limiters.computeIfAbsent(token, _ -> rate.newLimiter());
        if (limiters.size() > TOKENS_MAX) {
            limiters.pollFirstEntry();
        }
        long now = System.nanoTime();
        if (limiter.borrow(0, 0, now) > 0) {
            return false;
        }
        limiter.borrow(1, bytes, now);
        return true;
    }
}
