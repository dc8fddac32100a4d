package io.carillon.net.listen.limit;

import io.carillon.net.listen.channel.ContinuedChannel;
import io.carillon.net.listen.channel.ListenCounts;
import io.carillon.net.listen.channel.ListenLimits;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts connections in, up to limits over all listeners of a kind and for each address. Further
 * ones are told why, a bounded number of them at once, or closed. Any thread.
 */
public final class Admission {
    /** The decision on a new connection. */
    public enum Verdict {
        ADMIT,
        /** To be told that the broker is full. */
        REFUSE,
        /** Too many are being told already, or come too fast. */
        DROP
    }

    private static final int REFUSING_MAX = 256;

    private final int connectionsMax;
    private final AddressQuota addresses;
    private final @Nullable AddressRate rate;
    private final BooleanSupplier evictStalled;
    private final LongAdder refusals;
    private final LongAdder overRate;
    private final AtomicInteger admitted = new AtomicInteger();
    private final AtomicInteger refusing = new AtomicInteger();

    // One listener each for all channels.
    private final ChannelFutureListener admittedClosed = _ -> admitted.decrementAndGet();
    private final ChannelFutureListener refusingClosed = _ -> refusing.decrementAndGet();

    /**
     * Nobody is in yet.
     *
     * @param connectionsMax of all these listeners together
     * @param evictStalled frees a place, if it can
     */
    public Admission(
            int connectionsMax,
            ListenLimits limits,
            ListenCounts counts,
            BooleanSupplier evictStalled) {
        this.evictStalled = evictStalled;
        this.connectionsMax = connectionsMax;
        this.addresses = new AddressQuota(limits.connectionsPerAddressMax(), limits.addresses());
        this.rate = AddressRate.of(limits);
        this.refusals = counts.refusals();
        this.overRate = counts.overRate();
    }

    /** Decides on a channel; it counts until it closes. */
    public Verdict decide(Channel channel) {
        if (comesTooSoon(channel)) {
            return Verdict.DROP;
        }
        return addresses.admits(channel) && enters(channel) ? Verdict.ADMIT : refuse(channel);
    }

    /** The same before it is known who the client behind a proxy is. */
    public Verdict decideOnProxied(Channel channel) {
        return enters(channel) ? Verdict.ADMIT : refuse(channel);
    }

    /** Decides on a channel that has been admitted, now that the client's address is known. */
    public Verdict decideOnClient(Channel channel) {
        if (comesTooSoon(channel)) {
            return Verdict.DROP;
        }
        return addresses.admits(channel) ? Verdict.ADMIT : refuse(channel);
    }

    /** Such a one is told nothing: an answer is what floods make expensive. */
    private boolean comesTooSoon(Channel channel) {
        InetAddress address =
                rate == null || ContinuedChannel.isMarked(channel)
                        ? null
                        : AddressQuota.address(channel);
        if (rate == null || address == null || rate.admits(address)) {
            return false;
        }
        overRate.increment();
        return true;
    }

    private boolean enters(Channel channel) {
        boolean free =
                takePlace(
                                admitted,
                                ContinuedChannel.isMarked(channel)
                                        ? Integer.MAX_VALUE
                                        : connectionsMax)
                        || evictStalled.getAsBoolean() && takePlace(admitted, Integer.MAX_VALUE);
        if (free) {
            channel.closeFuture().addListener(admittedClosed);
        }
        return free;
    }

    private Verdict refuse(Channel channel) {
        refusals.increment();
        if (takePlace(refusing, REFUSING_MAX)) {
            channel.closeFuture().addListener(refusingClosed);
            return Verdict.REFUSE;
        }
        return Verdict.DROP;
    }

    private static boolean takePlace(AtomicInteger taken, int max) {
        if (taken.incrementAndGet() <= max) {
            return true;
        }
        taken.decrementAndGet();
        return false;
    }
}
