package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;

/**
 * The streams to the other nodes. Between {@link Interest#peerUp} and {@link Interest#peerDown},
 * messages should arrive once and in order. They should not arrive after messages that follow the
 * next {@code peerUp}. Otherwise a later digest reveals the difference, and it is repaired.
 */
@FunctionalInterface
public interface PeerStreams {
    /**
     * Queues a message for the peer. On the loop; never blocks.
     *
     * @return false if the message was not queued, because the stream is full or down
     */
    boolean send(NodeId peer, byte[] message);
}
