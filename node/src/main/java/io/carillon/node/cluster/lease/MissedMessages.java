package io.carillon.node.cluster.lease;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Notices that transient subscribers of this node may have missed messages: another node had given
 * it up, and has answered publishers without it. Who has missed something hears of it by the end of
 * the connection, as a session that ends with it promises nothing beyond. On the cluster loop.
 */
public final class MissedMessages {
    private final BooleanSupplier isHeld;
    private final Runnable disconnect;

    /** The starts that have met this one. */
    private final Map<NodeId, Incarnation> met = new HashMap<>();

    private boolean possible;

    /**
     * Nothing was missed.
     *
     * @param isHeld whether this node holds its lease: if so, nobody has gone on without it
     * @param disconnect ends the clean sessions that may have missed messages or a takeover
     */
    public MissedMessages(BooleanSupplier isHeld, Runnable disconnect) {
        this.isHeld = isHeld;
        this.disconnect = disconnect;
    }

    /** A start of a node has met this one: for the first time, or since it had given it up. */
    public void met(NodeId node, Incarnation start) {
        if (start.equals(met.put(node, start)) && !isHeld.getAsBoolean()) {
            possible = true;
        }
    }

    /** The lease is about to be held again: whoever subscribes from now on misses nothing. */
    public void resumed() {
        if (possible) {
            possible = false;
            disconnect.run();
        }
    }
}
