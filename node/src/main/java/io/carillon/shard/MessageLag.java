package io.carillon.shard;

/** How far this node's messages are behind on their way to the shards. Any thread. */
public interface MessageLag {
    /** Whether they queue up, even if that is because a receiver has stalled. */
    boolean lagging();

    /** How long the backlog of the most overloaded receiver takes to clear; 0 if all keep up. */
    default long backlogMillis() {
        return 0;
    }
}
