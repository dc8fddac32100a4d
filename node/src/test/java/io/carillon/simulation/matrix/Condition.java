package io.carillon.simulation.matrix;

/** The third axis: what is wrong while the messages enter. */
enum Condition {
    HEALTHY,
    FULL_BY_COUNT,
    FULL_BY_BYTES,
    /** Shards and event loops have memory for only a few messages. */
    FULL_BY_MEMORY,
    DISK_FULL,
    PUBLISHER_DENIED,
    READER_DENIED,
    /** The leader of the receiver's shard is killed after commits that it has not answered. */
    LEADER_CHANGE,
    FULL_AND_LEADER_CHANGE,
    /** All nodes are killed at that moment. */
    RESTART,
    FULL_AND_RESTART,
    /** The publisher's node is killed at that moment. It also leads the publisher's shard. */
    FULL_AND_PUBLISHER_NODE_LOSS,
    /** Every shard moves to another node, as in planned work. */
    FULL_AND_LEADER_TRANSFER;

    boolean limitsCount() {
        return this == FULL_BY_COUNT || (interrupts() && this != LEADER_CHANGE && this != RESTART);
    }

    boolean limitsQueue() {
        return limitsCount() || this == FULL_BY_BYTES;
    }

    boolean changesLeader() {
        return this == LEADER_CHANGE
                || this == FULL_AND_LEADER_CHANGE
                || this == FULL_AND_PUBLISHER_NODE_LOSS
                || this == FULL_AND_LEADER_TRANSFER;
    }

    boolean restarts() {
        return this == RESTART || this == FULL_AND_RESTART;
    }

    boolean interrupts() {
        return changesLeader() || restarts();
    }
}
