package io.carillon.record;

/**
 * Where a shared subscription's message goes. It is stored with the message, so that a retry after
 * a crash picks its member at the same destination.
 */
public sealed interface SelectedMember {
    /** The filter, including the group's name. */
    String sharedFilter();

    /** A durable session of this shard. */
    record InShard(String sharedFilter, int shard) implements SelectedMember {}

    /** A transient session of one incarnation of a node, identified by its negative start ID. */
    record OnNode(String sharedFilter, long start) implements SelectedMember {}
}
