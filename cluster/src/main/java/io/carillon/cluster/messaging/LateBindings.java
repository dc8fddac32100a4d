package io.carillon.cluster.messaging;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.inbound.PeerHandler;
import io.carillon.cluster.link.peer.PeerListener;
import io.carillon.cluster.replication.raft.group.LeaderListener;
import io.carillon.cluster.replication.raft.group.RaftTransport;

/** Stands in for a {@code ClusterCore} towards the log and the links, which are made before it. */
public final class LateBindings {
    private final PeerSender sender;
    private final PeerMessageDispatcher dispatcher = new PeerMessageDispatcher();
    private final ReplicaEvents replicas = new ReplicaEvents();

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

    public PeerSender sender() {
        return sender;
    }

    public PeerMessageDispatcher dispatcher() {
        return dispatcher;
    }

    public ReplicaEvents replicas() {
        return replicas;
    }
}
