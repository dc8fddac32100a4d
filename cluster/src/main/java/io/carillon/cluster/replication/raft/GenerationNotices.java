package io.carillon.cluster.replication.raft;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.message.GenerationMessage;
import io.carillon.cluster.replication.raft.replica.ReplicaParts;
import io.carillon.loop.Loop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells other nodes of a shard's generations, and logs what they say. On the shard's loop. */
final class GenerationNotices {
    private static final Logger LOG =
            LoggerFactory.getLogger("io.carillon.cluster.replication.raft");

    private final ShardId shard;
    private final Loop loop;
    private final ReplicaParts.Shared shared;
    private long askedAtMillis;
    private @Nullable GroupConfiguration refused;

    GenerationNotices(ShardId shard, Loop loop, ReplicaParts.Shared shared) {
        this.shard = shard;
        this.loop = loop;
        this.shared = shared;
        this.askedAtMillis = shared.host().clock().millis();
    }

    /** Asks who has the shard, once a heartbeat at most. */
    void ask(NodeId other, long generation) {
        long now = shared.host().clock().millis();
        if (now - askedAtMillis >= shared.settings().timing().heartbeatMillis()) {
            askedAtMillis = now;
            send(other, generation, new GenerationMessage.Ask());
        }
    }

    /** Says which generation has the shard. */
    void tell(NodeId other, GroupConfiguration generation, boolean inForce) {
        send(other, generation.number(), new GenerationMessage.Notice(generation, inForce));
    }

    /**
     * Says once that this node is left out of a shard that was recovered by hand. What it has may
     * be what is missing there: only who wants a voter here takes it.
     *
     * @param status what it has
     */
    void leftOut(GroupConfiguration recovered, String status) {
        if (recovered.equals(refused)) {
            return;
        }
        refused = recovered;
        LOG.error(
                "{} was force-recovered as generation {} without this node's replica ({}). The replica is"
                        + " kept unused until the shard is assigned to this node again, then deleted. To salvage"
                        + " missing data, stop this node and copy its data directory before that",
                shard,
                recovered.recovered(),
                status);
    }

    private void send(NodeId to, long generation, GenerationMessage message) {
        shared.departures().send(to, shard, generation, message.toFrame());
        shared.departures().soon(loop);
    }
}
