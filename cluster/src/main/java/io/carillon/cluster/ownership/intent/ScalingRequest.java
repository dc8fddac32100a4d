package io.carillon.cluster.ownership.intent;

import io.carillon.cluster.NodeId;
import java.util.Set;

/**
 * An operator's request at a node.
 *
 * @param leaves whether that node is to be decommissioned
 * @param gone nodes that will never return with their former disks
 */
public record ScalingRequest(boolean leaves, Set<NodeId> gone) {
    public static final ScalingRequest NONE = new ScalingRequest(false, Set.of());

    /** The limit for {@link #gone}, which is also the largest cluster. */
    public static final int GONE_MAX = 100;

    public ScalingRequest {
        gone = NodeId.sorted(gone);
        if (gone.size() > GONE_MAX) {
            throw new IllegalArgumentException(
                    gone.size() + " nodes can't be gone: a cluster has at most " + GONE_MAX);
        }
    }
}
