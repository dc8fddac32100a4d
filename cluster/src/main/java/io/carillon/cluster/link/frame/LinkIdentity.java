package io.carillon.cluster.link.frame;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;

/**
 * The identity that a node presents to its peers.
 *
 * @param cluster the cluster's name, which peers must share
 * @param shards the cluster's number of shards, which peers must share
 */
public record LinkIdentity(NodeId node, String cluster, int shards, Incarnation incarnation) {

    /** Identifies the node's data directory, to which its name is tied. */
    public DiskId disk() {
        return incarnation.disk();
    }
}
