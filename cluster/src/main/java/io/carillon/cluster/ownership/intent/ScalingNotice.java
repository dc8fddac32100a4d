package io.carillon.cluster.ownership.intent;

import io.carillon.cluster.NodeId;
import java.util.Set;

/**
 * The notice that a node sends all others periodically. That a node leaves is said by itself, for a
 * moment only if it held little; so whoever heard it says so to those who did not, as they just
 * started.
 *
 * @param asked what was asked for at that node
 * @param drained whether that node is to lead nothing for a while; it keeps its replicas
 * @param left nodes that told it themselves that they leave, and are not there any more
 */
public record ScalingNotice(ScalingRequest asked, boolean drained, Set<NodeId> left) {
    public ScalingNotice {
        left = NodeId.sorted(left);
        if (left.size() > ScalingRequest.GONE_MAX) {
            throw new IllegalArgumentException(
                    left.size()
                            + " nodes can't have left: a cluster has at most "
                            + ScalingRequest.GONE_MAX);
        }
    }
}
