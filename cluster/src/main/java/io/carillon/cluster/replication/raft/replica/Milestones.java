package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;

/** Events that happen once in the life of a group. On the shard's loop. */
public interface Milestones {

    /** The group is sealed, durably: none of its records will be applied any more. */
    void sealed(GroupConfiguration next);

    /** The group has committed an entry, so earlier generations are obsolete. */
    void inForce();

    /**
     * This replica's state has diverged from the group's.
     *
     * @param why the explanation for the log
     * @param leaderTerm the term of the leader that revealed the divergence
     */
    void isVoid(String why, int leaderTerm);

    /** A replica asks for a snapshot, but the state already belongs to the next generation. */
    void cannotFill(NodeId asking);
}
