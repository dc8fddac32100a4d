package io.carillon.cluster.lease;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;

/** The state of a node's peers, as the {@link Lease} asks for it. On its loop. */
public interface PeerStatus {
    /** Whom this node counts on now. */
    View view();

    /**
     * Whether the node has applied all that this one has said, up to when it came into reach, and
     * is waited for since.
     */
    boolean isLevel(NodeId node);

    /** Whether this node has applied all that the reachable nodes have announced. */
    boolean isCaughtUp();

    /** The lease has ended: what this node knows may be old. */
    void lapsed();

    /** This node has agreed that a quorum goes on without the other. */
    default void excluded(NodeId node) {}

    /** What is asked of this node is asked anew: whom it counts on has changed. */
    void changed();

    /**
     * The terms for which that start of another node keeps its promises; the shortest if unknown.
     */
    default LeaseTerms termsOf(Incarnation peer) {
        return LeaseTerms.DEFAULT;
    }

    /** Whether the node, which may be this one, relies only on {@link LeaseTerms#shortened}. */
    default boolean usesShortTerms(NodeId node) {
        return false;
    }
}
