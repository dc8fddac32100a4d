package io.carillon.cluster.link.peer;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.message.ReliableMessage;
import java.util.List;

/** Receives changes in the state of peers. On the links' loop; never blocks. */
public interface PeerListener {

    /** The link is connected, so messages reach the peer. */
    void up(NodeId peer, Incarnation incarnation);

    /**
     * The link has disconnected, and its open calls have failed. It is redialed unless abandoned.
     */
    void down(NodeId peer, String reason);

    /**
     * Returns unacknowledged reliable messages, in the order of sending, because the peer has
     * restarted or its link was abandoned. The peer may have acted on any of them. After a restart
     * this precedes {@link #up}, and includes the messages that were queued while the peer was
     * down.
     */
    void returned(NodeId peer, List<ReliableMessage> messages);
}
