package io.carillon.cluster.ownership.founding;

/** A node's progress in bootstrapping its cluster. */
public sealed interface BootstrapState {

    /**
     * The cluster is not bootstrapped yet, as far as this node knows.
     *
     * @param reason what it waits for, for the log
     */
    record Waiting(String reason) implements BootstrapState {}

    /** The bootstrap record is in effect, permanently. */
    record Founded(BootstrapRecord bootstrapRecord) implements BootstrapState {}

    /**
     * This node cannot join the cluster until an operator intervenes.
     *
     * @param reason the cause and the next step
     */
    record Refused(String reason) implements BootstrapState {}
}
