package io.carillon.cluster.replication.raft.group;

import io.microraft.RaftEndpoint;

/**
 * A voter as MicroRaft knows it.
 *
 * @param number the place in the generation's list
 */
public record GroupMember(int number) implements RaftEndpoint {
    @Override
    public Object getId() {
        return number;
    }
}
