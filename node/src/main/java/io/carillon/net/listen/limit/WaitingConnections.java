package io.carillon.net.listen.limit;

import io.carillon.address.AddressGroups;
import io.carillon.address.Network;
import io.carillon.loop.OnEventLoop;
import io.carillon.timing.ThrottledLog;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to a port that are of no use yet: nobody has asked anything, or shown who it is.
 * When there are too many, one of the address with the most of them is closed, that which has
 * waited longest: so whoever opens connections only to keep them keeps nobody else out.
 */
@OnEventLoop
public final class WaitingConnections {
    static final int CONNECTIONS_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");
    private static final AddressGroups GROUPS = new AddressGroups(64);

    /** With where each is from, that which has waited longest first. */
    private final Map<Channel, Network> waiting = new LinkedHashMap<>();

    private final String described;
    private final ThrottledLog line = new ThrottledLog();

    /**
     * None is there; the log calls them so, such as "connections to http.bind that ask nothing".
     */
    public WaitingConnections(String described) {
        this.described = described;
    }

    /** From now on it waits; false if one had to be closed. */
    public boolean add(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            channel.close(); // it has gone
            return true;
        }
        waiting.put(channel, GROUPS.of(remote.getAddress()));
        if (waiting.size() <= CONNECTIONS_MAX) {
            return true;
        }
        closeOne();
        return false;
    }

    /** It has asked something, or shown who it is, or is closed. */
    public void remove(Channel channel) {
        waiting.remove(channel);
    }

    private void closeOne() {
        Map<Network, Integer> counts = new HashMap<>();
        waiting.values().forEach(from -> counts.merge(from, 1, Integer::sum));
        Map.Entry<Channel, Network> chosen = waiting.entrySet().iterator().next();
        for (Map.Entry<Channel, Network> each : waiting.entrySet()) {
            if (count(counts, each) > count(counts, chosen)) {
                chosen = each;
            }
        }
        Channel channel = chosen.getKey();
        Network from = chosen.getValue();
        waiting.remove(channel);
        // From the lowest handler: others would wait until the other end has said good-bye.
        ChannelHandlerContext lowest = channel.pipeline().firstContext();
        if (lowest != null) { // else another loop has just closed it
            lowest.close();
        }
        if (line.isDue()) {
            LOG.warn(
                    "more than {} {}: closing those from {}, which has the most; similar messages are suppressed"
                            + " for a minute",
                    CONNECTIONS_MAX,
                    described,
                    from);
        }
    }

    private static int count(Map<Network, Integer> counts, Map.Entry<Channel, Network> connection) {
        return counts.getOrDefault(connection.getValue(), 0);
    }
}
