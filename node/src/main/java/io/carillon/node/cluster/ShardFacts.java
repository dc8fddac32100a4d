package io.carillon.node.cluster;

import io.carillon.api.between.HeldReplica;
import io.carillon.api.v1.Replica;
import io.carillon.api.v1.Shard;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.Ownership;
import io.carillon.cluster.replication.raft.group.ReplicaStats;
import io.carillon.shard.api.ShardSize;

/** Describes shards in the terms of the admin API. */
final class ShardFacts {
    private ShardFacts() {}

    static Shard of(Ownership known) {
        NodeId leader = known.leader();
        Shard.Builder shard =
                Shard.newBuilder()
                        .setNumber(known.shard().number())
                        .setLeader(leader == null ? "" : leader.name())
                        .setGeneration(known.epoch().generation())
                        .setTerm(known.epoch().term());
        for (Voter voter : known.voters()) {
            shard.addReplicas(
                    Replica.newBuilder()
                            .setNode(voter.node().name())
                            .setInSync(
                                    known.isLedBy(voter.node())
                                            || known.inSync().contains(voter.node())));
        }
        return shard.build();
    }

    static HeldReplica of(ReplicaStats stats, ShardSize size, int requestsPerSecond) {
        return HeldReplica.newBuilder()
                .setShard(stats.shard().number())
                .setGeneration(stats.generation())
                .setFirstIndex(stats.firstIndex())
                .setLastIndex(stats.lastIndex())
                .setRequestsPerSecond(requestsPerSecond)
                .setSessions(size.sessions())
                .setRetainedMessages(size.retainedMessages())
                .build();
    }
}
