package io.carillon.peers.publish;

import io.carillon.cluster.NodeId;

/** The gate between other nodes' publications and the connections of this one. On its lane. */
public interface Gate {
    /**
     * Runs the first task now or later, in the order of the calls, or the second now.
     *
     * @param from the node that says it
     * @param messageBytes what is held in memory until then
     * @param refused run if too much waits
     */
    void pass(NodeId from, int messageBytes, Runnable task, Runnable refused);
}
