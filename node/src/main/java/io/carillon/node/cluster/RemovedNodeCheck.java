package io.carillon.node.cluster;

import io.carillon.cluster.ShardId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.founding.BootstrapRecord;
import io.carillon.cluster.ownership.founding.BootstrapStatus;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.cluster.scaling.RequestStore;
import io.carillon.node.deployment.StartException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a removed node from returning by accident. The others no longer count it, so it could give
 * its side of a partition a false quorum.
 */
public final class RemovedNodeCheck {
    private RemovedNodeCheck() {}

    /**
     * Call before the node joins.
     *
     * @param held the bootstrap state on its disk
     * @throws StartException if it was asked to leave and has no replicas left
     */
    public static void check(
            RequestStore requests, @Nullable BootstrapStatus held, Voter self, RaftLog<?> log)
            throws StartException {
        BootstrapRecord bootstrapRecord =
                held == null || !held.founded() ? null : held.bootstrapRecord();
        if (bootstrapRecord == null || !requests.asksToLeave()) {
            return;
        }
        boolean holdsAny =
                IntStream.range(0, bootstrapRecord.shards())
                        .anyMatch(i -> holds(new ShardId(i), bootstrapRecord, self, log));
        if (!holdsAny) {
            throw new StartException(
                    "this node has been decommissioned and holds no replicas; to rejoin the cluster, remove "
                            + requests.leaveFile());
        }
    }

    private static boolean holds(
            ShardId shard, BootstrapRecord bootstrapRecord, Voter self, RaftLog<?> log) {
        boolean founds =
                log.generation(shard) == null
                        && bootstrapRecord.map().voters().get(shard.number()).contains(self);
        return founds || log.holds(shard);
    }
}
