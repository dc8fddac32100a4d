package io.carillon.peers;

import io.carillon.cluster.NodeId;
import java.util.concurrent.CompletableFuture;

/**
 * The ways from this node to the others. What is kept arrives once and in order while both nodes
 * live; a restarted node gets none of it. On its lane; no call blocks.
 */
public interface Peers {
    NodeId self();

    /**
     * Whether a node may serve clients: it is a member of the cluster, reached or not, or was one
     * and may not know that it is none any more.
     */
    boolean mayServe(NodeId node);

    /** Tells a node; false if it is not known, or too much waits for it already. */
    boolean tell(NodeId to, PeerMessage message);

    /** Tells a node what may be lost: when the way to it is down or full, it is. */
    void tellOnce(NodeId to, PeerMessage message);

    /** Completes, on any thread, once the responsive nodes have the publications sent so far. */
    default CompletableFuture<Void> flush() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Asks a node. The answer comes on its lane; it fails while the node is not reached, and after
     * the time.
     */
    CompletableFuture<PeerMessage> ask(NodeId to, PeerMessage question, long timeoutMillis);
}
