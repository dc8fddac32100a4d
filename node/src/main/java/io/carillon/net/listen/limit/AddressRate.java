package io.carillon.net.listen.limit;

import io.carillon.address.AddressGroups;
import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.ListenLimits;
import io.carillon.net.listen.channel.ThrottledLog;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an address connect so many times a second. Source: the generic cell rate algorithm (ITU-T
 * I.371, Annex A).
 *
 * <p>Memory is fixed, 512 KiB: a cell says until when its rate is used up. Addresses that share a
 * cell share their rate; nobody can choose with whom.
 */
@AnyThread
public final class AddressRate {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");
    private static final int CELL_BITS = 16;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLongArray usedUntil = new AtomicLongArray(1 << CELL_BITS);
    private final long begun = System.nanoTime();
    private final AddressGroups groups;
    private final long costNanos;
    private final long burstNanos;
    private final long key;
    private final long factor;
    private final ThrottledLog line = new ThrottledLog();

    /** So many a second, of which so many may come at once. */
    AddressRate(int perSecond, int burst, AddressGroups groups) {
        this.groups = groups;
        this.costNanos = SECOND / perSecond;
        this.burstNanos = costNanos * burst;
        SecureRandom random = new SecureRandom();
        this.key = random.nextLong();
        this.factor = random.nextLong() | 1;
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
        long now = System.nanoTime() - begun;
        return usedUntil.get(cell(address)) - now > burstNanos - costNanos;
    }

    /** Counts a connection; false if it is one too many. */
    public boolean admits(InetAddress address) {
        boolean admitted = admits(address, System.nanoTime() - begun);
        if (!admitted && line.isDue()) {
            LOG.warn(
                    "{} connects more often than mqtt.connectionRate allows, and is closed at once;"
                            + " for a minute nothing is said of others",
                    groups.of(address));
        }
        return admitted;
    }

    boolean admits(InetAddress address, long nowNanos) {
        int cell = cell(address);
        while (true) {
            long until = usedUntil.get(cell);
            long next = Math.max(until, nowNanos) + costNanos;
            if (next - nowNanos > burstNanos) {
                return false;
            }
            if (usedUntil.compareAndSet(cell, until, next)) {
                return true;
            }
        }
    }

    private int cell(InetAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(groups.of(address).address().getAddress());
        long mixed = key;
        while (bytes.hasRemaining()) {
            mixed = (mixed ^ bytes.getInt()) * factor;
            mixed ^= mixed >>> 32;
        }
        mixed *= factor;
        return (int) (mixed >>> Long.SIZE - CELL_BITS);
    }
}
