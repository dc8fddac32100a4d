package io.carillon.cluster.membership;

import io.carillon.cluster.NodeId;
import java.util.Set;

/** The parts of one shared map, by the node that writes them. Any thread; no call blocks. */
interface PartStores {

    PartStore of(NodeId owner);

    /** All nodes that have or had a part, whether or not they are members now. */
    Set<NodeId> owners();

    /**
     * Runs the task, on one of Hazelcast's threads, whenever entries of that part may have been
     * lost: more nodes failed at once than there are replicas, or another node has cleaned it up.
     */
    void watch(NodeId owner, Runnable lost);
}
