package io.carillon.net.listen.limit;

import io.carillon.address.AddressGroups;
import io.carillon.address.Network;
import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.ClientAddress;
import io.carillon.net.listen.channel.ContinuedChannel;
import io.carillon.timing.ThrottledLog;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an address, or a group that counts as one, have so many connections at once. Bounded by the
 * connections that there are.
 */
@AnyThread
final class AddressQuota {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");

    private final int connectionsMax;
    private final AddressGroups groups;
    private final Map<Network, Integer> connections = new ConcurrentHashMap<>();
    private final ThrottledLog line = new ThrottledLog();

    /**
     * Nobody has any yet.
     *
     * @param connectionsMax 0 for no limit
     */
    AddressQuota(int connectionsMax, AddressGroups groups) {
        this.groups = groups;
        this.connectionsMax = connectionsMax;
    }

    /** Counts a channel in until it closes; false if its address has as many as it may. */
    boolean admits(Channel channel) {
        InetAddress address = connectionsMax == 0 ? null : address(channel);
        if (address == null) {
            return true;
        }
        Network group = groups.of(address);
        if (connections.merge(group, 1, Integer::sum) > connectionsMax
                && !ContinuedChannel.isMarked(channel)) {
            leave(group);
            tell(group);
            return false;
        }
        channel.closeFuture().addListener(_ -> leave(group));
        return true;
    }

    private void leave(Network group) {
        connections.computeIfPresent(group, (_, count) -> count == 1 ? null : count - 1);
    }

    private void tell(Network group) {
        if (line.isDue()) {
            LOG.warn(
                    "{} has reached its limit of {} connections (mqtt.maxConnectionsPerAddress); similar"
                            + " messages are suppressed for a minute",
                    group,
                    connectionsMax);
        }
    }

    /** Of the client; null if it has none. */
    static @Nullable InetAddress address(Channel channel) {
        return ClientAddress.of(channel) instanceof InetSocketAddress inet
                ? inet.getAddress()
                : null;
    }
}
