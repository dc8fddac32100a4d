package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Decides which nodes have been down for so long that their replicas are replaced. One thread. */
public final class DownNodes {
    private final long replaceAfterMillis;
    private final Map<NodeId, Long> downSinceMillis = new HashMap<>();

    /**
     * @param replaceAfterMillis 0 for never
     */
    public DownNodes(long replaceAfterMillis) {
        this.replaceAfterMillis = replaceAfterMillis;
    }

    /**
     * The nodes that were down at every call for the configured time. To be called periodically.
     *
     * @param nowMillis monotonic
     * @param down empty while this node has no quorum: it may be the one that is cut off
     */
    public Set<NodeId> overdue(long nowMillis, Set<NodeId> down) {
        downSinceMillis.keySet().retainAll(down);
        Set<NodeId> overdue = new TreeSet<>();
        for (NodeId node : down) {
            long since = downSinceMillis.computeIfAbsent(node, _ -> nowMillis);
            if (replaceAfterMillis > 0 && nowMillis - since >= replaceAfterMillis) {
                overdue.add(node);
            }
        }
        return overdue;
    }
}
