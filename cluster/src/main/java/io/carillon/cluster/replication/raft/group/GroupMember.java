package io.carillon.cluster.replication.raft.group;

import io.microraft.RaftEndpoint;

/**
 * A voter as MicroRaft identifies it.
 *
 * @param number its index in the generation's list of voters
 */
public record GroupMember(int number) implements RaftEndpoint {
    @Override
    public Object getId() {
        return number;
    }
}
