package io.carillon.cluster.link.frame;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;

/**
 * The identity that a node shows its peers.
 *
 * @param cluster the name of the cluster; peers have the same
 * @param shards how many shards the cluster has; peers have as many
 */
public record LinkIdentity(NodeId node, String cluster, int shards, Incarnation incarnation) {

    /** The node's data directory, to which its name is tied. */
    public DiskId disk() {
        return incarnation.disk();
    }
}
