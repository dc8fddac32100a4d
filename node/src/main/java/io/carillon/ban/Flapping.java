package io.carillon.ban;

import io.carillon.loop.AnyThread;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bans client ids that connect again and again within a short time: two devices that have one id
 * and take it from each other, or one that fails as soon as it is connected. Hears of those that
 * were let in only, so nobody gets a stranger banned.
 *
 * <p>Watches the 10,000 clients that have connected last. When more than that connect in between,
 * as after a restart, a client is forgotten: nobody is banned then.
 */
@AnyThread
public final class Flapping implements Consumer<String> {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.ban");
    private static final int CLIENTS_MAX = 10_000;
    private static final int ID_CHARS_MAX = 1_024;

    private final Bans bans;
    private final Executor background;
    private final InstantSource clock;
    private final LongSupplier monotonicMillis;
    private final int connectsMax;
    private final long withinMillis;
    private final long banMillis;
    private final LongAdder banned = new LongAdder();

    /** Until when each has used up what it may, if it had kept to that. */
    private final Map<String, Long> usedUntil =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
                    return size() > CLIENTS_MAX;
                }
            };

    /**
     * So many connects within that time are free; 0 for all.
     *
     * @param clock the time of day, for bans
     * @param monotonicMillis a clock that nobody sets, to count by
     */
    public Flapping(
            Bans bans,
            Executor background,
            InstantSource clock,
            LongSupplier monotonicMillis,
            int connectsMax,
            long withinMillis,
            long banMillis) {
        this.bans = bans;
        this.background = background;
        this.clock = clock;
        this.monotonicMillis = monotonicMillis;
        this.connectsMax = connectsMax;
        this.withinMillis = withinMillis;
        this.banMillis = banMillis;
    }

    /** How many were banned. */
    public long banned() {
        return banned.sum();
    }

    /** A client was let in. Does not block; a ban comes a moment later. */
    @Override
    public void accept(String clientId) {
        if (connectsMax > 0 && clientId.length() <= ID_CHARS_MAX && isOneTooMany(clientId)) {
            banned.increment();
            background.execute(() -> ban(clientId));
        }
    }

    private boolean isOneTooMany(String clientId) {
        long now = monotonicMillis.getAsLong();
        synchronized (usedUntil) {
            long from = Math.max(now, usedUntil.getOrDefault(clientId, now));
            long until = from + withinMillis / connectsMax;
            if (until - now <= withinMillis) {
                usedUntil.put(clientId, until);
                return false;
            }
            // Once the ban ends, or is lifted, it begins anew.
            usedUntil.remove(clientId);
            return true;
        }
    }

    private void ban(String clientId) {
        long now = clock.millis();
        String reason =
                "it connected more than "
                        + connectsMax
                        + " times within "
                        + Duration.ofMillis(withinMillis).toSeconds()
                        + " s (mqtt.flapping); do two devices have this client id?";
        var _ =
                bans.add(Ban.of(Ban.Kind.CLIENT, clientId, reason, now, now + banMillis))
                        .exceptionally(
                                failure -> {
                                    LOG.warn(
                                            "can't ban the flapping client {}: {}",
                                            clientId,
                                            failure.getMessage());
                                    return List.of();
                                });
    }
}
