package io.carillon.cluster.messaging;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.raft.group.LeaderListener;
import io.carillon.cluster.replication.raft.group.RaftTransport;

/** Stands in for a {@code ClusterCore} towards the log and the links, which are made before it. */
public final class LateBindings {
    private final Lanes lanes;
    private final ReplicaEvents replicas = new ReplicaEvents();

    public LateBindings(NodeId self, int dataLanes) {
        this.lanes = new Lanes(self, dataLanes);
    }

    /** For the log: sends nothing before the core is there. */
    public RaftTransport transport() {
        return lanes;
    }

    /** For the log. */
    public LeaderListener leaders() {
        return replicas;
    }

    public Lanes lanes() {
        return lanes;
    }

    /** The cluster loop's, like the dispatcher. */
    public PeerSender sender() {
        return lanes.control().sender();
    }

    public PeerMessageDispatcher dispatcher() {
        return lanes.control().dispatcher();
    }

    public ReplicaEvents replicas() {
        return replicas;
    }
}
