package io.carillon.cluster.ownership;

/**
 * A node as the {@link ReassignmentPlanner} sees it.
 *
 * @param reachable whether it is a member now, and so could receive a replica
 */
public record NodeState(NodePlacement placement, boolean reachable, Intent intent) {

    /** The intended future of a node. */
    public enum Intent {
        /** Keeps its replicas, even while it is down, and takes new ones. */
        STAYS,
        /**
         * Is being decommissioned: its replicas move away, and it may be stopped once it has none.
         */
        LEAVES,
        /** Was removed, or has been down for too long: its replicas are rebuilt elsewhere. */
        GONE
    }

    boolean takes() {
        return reachable && intent == Intent.STAYS;
    }
}
