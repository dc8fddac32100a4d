package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;

/** Events that happen once in the life of a group. On the shard's loop. */
public interface Milestones {

    /** No record of it will be applied any more, and that is on the disk. */
    void sealed(GroupConfiguration next);

    /** Something was committed in it, so that nobody needs the generations before. */
    void inForce();

    /**
     * This replica's state is not what the group has agreed on.
     *
     * @param why a sentence for people
     * @param leaderTerm that of the leader from whom it is known
     */
    void isVoid(String why, int leaderTerm);

    /** A replica asks to be filled, but the state is the next generation's already. */
    void cannotFill(NodeId asking);
}
