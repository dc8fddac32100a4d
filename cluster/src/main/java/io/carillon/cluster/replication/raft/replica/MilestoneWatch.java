package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.replication.raft.adapter.GroupNode;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupId;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.store.Applier;
import io.carillon.cluster.replication.raft.store.GroupRows;
import io.carillon.cluster.replication.raft.store.WriteGate;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees a group reach its milestones, and tells so once. On the shard's loop. */
final class MilestoneWatch {
    private static final Logger LOG =
            LoggerFactory.getLogger("io.carillon.cluster.replication.raft");

    private final GroupId group;
    private final Milestones milestones;
    private final GroupNode node;
    private final Applier applier;
    private final WriteGate gate;

    /** Who knows that the group is sealed, of those that this node leads. */
    private final Set<GroupMember> told = new HashSet<>();

    private boolean isSealed;
    private boolean isInForce;

    MilestoneWatch(
            GroupId group, Milestones milestones, GroupNode node, Applier applier, WriteGate gate) {
        this.group = group;
        this.milestones = milestones;
        this.node = node;
        this.applier = applier;
        this.gate = gate;
        this.isSealed = applier.next() != null;
    }

    /** Whether something was committed in the group, as far as this replica knows. */
    boolean isInForce() {
        return isInForce;
    }

    /** All of the turn is written. */
    void turnEnded() {
        GroupConfiguration next = applier.next();
        if (next != null && !isSealed) {
            isSealed = true;
            LOG.info(
                    "{} is sealed; continuing as generation {} with replicas {}",
                    group,
                    next.number(),
                    next.voters());
            gate.whenDurable(() -> milestones.sealed(next));
        }
        if (isSealed) {
            node.tellCommitted(told); // those who go on wait for it
        }
        long known = Math.max(node.commitIndex(), applier.applied());
        if (!isInForce && known > GroupRows.FIRST_INDEX) {
            isInForce = true;
            milestones.inForce();
        }
    }
}
