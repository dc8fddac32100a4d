package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.PeerHandler;
import io.carillon.cluster.link.PeerListener;
import io.carillon.cluster.replication.raft.LeaderListener;
import io.carillon.cluster.replication.raft.RaftTransport;

/** What the log and the links need of a {@link ClusterCore}, since they are made before it. */
public final class LateBindings {
    private final PeerSender sender;
    private final PeerMessageDispatcher dispatcher = new PeerMessageDispatcher();
    private final Replicas replicas = new Replicas();

    public LateBindings(NodeId self) {
        this.sender = new PeerSender(self);
    }

    /** For the log: sends nothing before the core is there. */
    public RaftTransport transport() {
        return sender;
    }

    /** For the log. */
    public LeaderListener leaders() {
        return replicas;
    }

    /** For the links: holds back what comes before the core takes it. */
    public PeerHandler handler() {
        return dispatcher;
    }

    /** For the links, likewise. */
    public PeerListener listener() {
        return dispatcher;
    }

    PeerSender sender() {
        return sender;
    }

    PeerMessageDispatcher dispatcher() {
        return dispatcher;
    }

    Replicas replicas() {
        return replicas;
    }
}
