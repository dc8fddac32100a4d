package io.carillon.shard.state;

import io.carillon.shard.api.SessionLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the durable sessions that this node leads take of its memory, and tells when they may
 * not be more. Those that are there stay, whatever the limits. Anonymous clients are no user. Any
 * thread; bounded by the users that have sessions.
 */
public final class SessionQuota {
    private final SessionLimits limits;
    private final AtomicLong total;
    private final LongSupplier routeBytes;
    private final Map<String, Long> users = new ConcurrentHashMap<>();

    /**
     * No session is counted yet.
     *
     * @param total what metrics show
     */
    public SessionQuota(SessionLimits limits, AtomicLong total, LongSupplier routeBytes) {
        this.routeBytes = routeBytes;
        this.limits = limits;
        this.total = total;
    }

    /** The key of the limit that so many more bytes of a user exceed; null if there is room. */
    public @Nullable String exceededBy(long more, @Nullable String user) {
        long own = total.get() + more;
        long failover = limits.nodes() > 1 ? own / (limits.nodes() - 1) : 0;
        if (own > limits.bytesMax()
                || own + failover + routeBytes.getAsLong() > limits.heapBytesMax()) {
            return "mqtt.sessions.maxBytes";
        }
        boolean isFull =
                limits.userBytesMax() > 0
                        && user != null
                        && users.getOrDefault(user, 0L) + more > limits.userBytesMax();
        return isFull ? "mqtt.sessions.maxBytesPerUser" : null;
    }

    /** The client's session is new, has changed or has ended. On the loop of its shard. */
    public void count(Client client) {
        count(client, client.sessionBytes());
    }

    /**
     * Stops counting QoS 2 exchanges that were open at the last count. On the loop of its shard.
     */
    public void lower(Client client) {
        long bytes = client.sessionBytes();
        if (bytes < client.countedBytes) {
            count(client, bytes);
        }
    }

    /** Another node leads the session. On the loop of its shard. */
    public void forget(Client client) {
        count(client, 0);
    }

    private void count(Client client, long bytes) {
        long more = bytes - client.countedBytes;
        client.countedBytes = bytes;
        total.addAndGet(more);
        countForUser(client.principal.userName(), more);
    }

    /** Changes a user's sum but not the node's, as for evicted sessions. */
    public void countForUser(@Nullable String user, long more) {
        if (limits.userBytesMax() > 0 && user != null && more != 0) {
            long left = users.merge(user, more, Long::sum);
            if (left == 0) {
                users.remove(user, left);
            }
        }
    }
}
