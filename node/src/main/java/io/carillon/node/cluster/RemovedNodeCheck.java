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
 * Keeps a node that has left for good from coming back by accident: the others count it no longer,
 * and would find one more for a majority on its side of a partition.
 */
public final class RemovedNodeCheck {
    private RemovedNodeCheck() {}

    /**
     * Before the node meets others.
     *
     * @param held what is on its disk of the cluster's founding
     * @throws StartException if it is asked to leave and has nothing left to give up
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
