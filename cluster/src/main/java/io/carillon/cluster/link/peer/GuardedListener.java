package io.carillon.cluster.link.peer;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.message.ReliableMessage;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Catches and logs a listener's exceptions, so that they do not break the links. */
public record GuardedListener(PeerListener listener) implements PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.link");

    @Override
    public void up(NodeId peer, Incarnation incarnation) {
        guard(peer, () -> listener.up(peer, incarnation));
    }

    @Override
    public void down(NodeId peer, String reason) {
        guard(peer, () -> listener.down(peer, reason));
    }

    @Override
    public void returned(NodeId peer, List<ReliableMessage> messages) {
        guard(peer, () -> listener.returned(peer, messages));
    }

    private static void guard(NodeId peer, Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.error("a listener failed to handle an event for node {}", peer, e);
        }
    }
}
