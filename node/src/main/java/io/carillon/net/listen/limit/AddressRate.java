package io.carillon.net.listen.limit;

import io.carillon.address.AddressGroups;
import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.ListenLimits;
import io.carillon.timing.RateLimiter;
import io.carillon.timing.ThrottledLog;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits how often an address may connect, in 512 KiB of memory. */
@AnyThread
public final class AddressRate {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");

    private final AddressGroups groups;
    private final RateLimiter limiter;
    private final ThrottledLog line = new ThrottledLog();

    /** So many a second, of which so many may come at once. */
    AddressRate(int perSecond, int burst, AddressGroups groups) {
        this.groups = groups;
        this.limiter = new RateLimiter(perSecond, burst, 1 << 16);
    }

    /** That of the limits; null if they have none. */
    public static @Nullable AddressRate of(ListenLimits limits) {
        return limits.connectionsPerSecondMax() == 0
                ? null
                : new AddressRate(
                        limits.connectionsPerSecondMax(),
                        limits.connectionsBurst(),
                        limits.addresses());
    }

    /** True if a connection would be one too many. Counts nothing. */
    public boolean isUsedUp(InetAddress address) {
        return limiter.isExhausted(groups.of(address).address(), System.nanoTime());
    }

    /** Counts a connection; false if it is one too many. */
    public boolean admits(InetAddress address) {
        boolean admitted = admits(address, System.nanoTime());
        if (!admitted && line.isDue()) {
            LOG.warn(
                    "{} exceeds mqtt.connectionRate, so its new connections are closed; similar messages are"
                            + " suppressed for a minute",
                    groups.of(address));
        }
        return admitted;
    }

    boolean admits(InetAddress address, long nowNanos) {
        return limiter.tryAcquire(groups.of(address).address(), nowNanos);
    }
}
