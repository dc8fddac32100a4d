package io.carillon.cluster.protocol;

import io.carillon.cluster.NodeId;
import io.carillon.loop.AnyThread;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The ids under which the current starts of member nodes number their publications: below 0, and
 * like no other. Bounded by the members.
 */
@AnyThread
public final class Starts {
    /** What a node that is no member is said to call itself. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    private final Map<NodeId, Long> starts = new ConcurrentHashMap<>();

    /** That start of the node is a member from now on. */
    public void joined(NodeId node, long start) {
        starts.put(node, start);
    }

    /** It is not any more. */
    public void left(NodeId node, long start) {
        starts.remove(node, start);
    }

    /** What the present start of a node calls itself, or {@link #UNKNOWN}. */
    public long of(NodeId node) {
        return starts.getOrDefault(node, UNKNOWN);
    }

    /** The node of a start, or null if that is no member. */
    public @Nullable NodeId node(long start) {
        for (Map.Entry<NodeId, Long> each : starts.entrySet()) {
            if (each.getValue() == start) {
                return each.getKey();
            }
        }
        return null;
    }
}
