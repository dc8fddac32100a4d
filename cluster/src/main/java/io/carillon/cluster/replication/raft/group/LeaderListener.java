package io.carillon.cluster.replication.raft.group;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.Voter;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notified when this node gains or loses a replica of a shard, and when the shard's leader changes.
 * Must not block. Called on the shard's loop unless a method says otherwise.
 */
public interface LeaderListener {

    /**
     * This node has become the shard's leader, and its state machine has already been notified.
     * Also called when the set of in-sync followers changes.
     *
     * @param voters the generation's voters, including this node
     * @param inSync the followers that could take over without a pause
     */
    void leads(ShardId shard, Epoch epoch, List<Voter> voters, Set<NodeId> inSync);

    /**
     * This node has a replica and is not the leader.
     *
     * @param leader the last leader that the replica knows of, which may be outdated; null if it
     *     knows none
     */
    void follows(ShardId shard, Epoch epoch, @Nullable NodeId leader, List<Voter> voters);

    /**
     * A generation lists this node, which has no replica of the shard yet. The listener opens one,
     * which is then rebuilt from the others. Called once per generation, on any thread.
     */
    void assigned(ShardId shard, GroupConfiguration generation);

    /**
     * This node's replica of the shard has been deleted. Its state machine was told to follow
     * before, and is not called again.
     *
     * @param generation the generation that holds the shard now
     */
    void unassigned(ShardId shard, GroupConfiguration generation);
}
