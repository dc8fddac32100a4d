package io.carillon.cluster.membership;

/** Receives membership changes. On the loop of {@link Members}, in the order of events. */
public interface MembersListener {

    /** A node has joined, or was a member when this listener was added. Never this node itself. */
    default void joined(Peer peer) {}

    /**
     * A node has left. It may still be running, but unreachable. If it has restarted, {@link
     * #joined} follows.
     */
    default void left(Peer peer) {}

    /** The reachable nodes have become a quorum, or have ceased to be one. */
    default void majority(boolean there) {}

    /**
     * This node is not, or no longer, part of the cluster, and has to stop. The reason says what to
     * do. No further event follows.
     */
    default void expelled(String reason) {}
}
