package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;

/**
 * A place for replicas: a node with its disk, and its failure zone.
 *
 * @param zone the same for nodes that may fail together; empty if unknown
 */
public record NodePlacement(Voter voter, String zone) {

    public NodeId node() {
        return voter.node();
    }
}
