package io.carillon.cluster.ownership.founding;

/** A node's progress in founding its cluster. */
public sealed interface BootstrapState {

    /**
     * Not founded yet, as far as this node knows.
     *
     * @param reason what it waits for, for people
     */
    record Waiting(String reason) implements BootstrapState {}

    /** The bootstrap record is in force; for ever. */
    record Founded(BootstrapRecord bootstrapRecord) implements BootstrapState {}

    /**
     * This node can't be of this cluster, until a person changes something.
     *
     * @param reason with what to do
     */
    record Refused(String reason) implements BootstrapState {}
}
