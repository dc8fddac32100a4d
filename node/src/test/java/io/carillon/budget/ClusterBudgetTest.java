package io.carillon.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterBudgetTest {
    private final DiskBudget budget = new DiskBudget();

    private static ShardUsage usage(int shard, long idleSince, long bytes) {
        return new ShardUsage(shard, bytes, List.of(new ShardUsage.Debt(idleSince, bytes, 10)));
    }

    /** The other node has the smaller budget, 1,000, and replicas of shards 0 and 1. */
    private Outlook outlook(ShardUsage own, ShardUsage remote) {
        BudgetReport report = new BudgetReport(new Volume(1_000, 9_000, 0), List.of(remote));
        budget.setVolume(new Volume(5_000, 9_000, 0));
        budget.setCluster(
                _ -> true,
                List.of(
                        new DiskBudget.Node(
                                BudgetReport.decode(report.encode()), shard -> shard < 2)));
        return budget.update(own).getFirst();
    }

    @Test
    void theSmallestReplicaDecidesAndTheLongestIdlePays() {
        assertEquals(500, outlook(usage(0, 1, 700), usage(1, 2, 800)).excessBytes());
        assertEquals(new Outlook(0, 0.7, 30), outlook(usage(0, 3, 700), usage(1, 2, 800)));
    }

    @Test
    void aVolumeWithoutAReplicaDoesNotCount() {
        assertEquals(0, outlook(usage(2, 1, 4_000), usage(1, 2, 800)).excessBytes());
    }

    @Test
    void theReportOfAFormerLeaderDoesNotCount() {
        assertEquals(0, outlook(usage(0, 1, 700), usage(0, 2, 700)).excessBytes());
    }

    @Test
    void theBudgetFollowsTheSpaceThatTheStoreCanUse() {
        assertEquals(new Volume(500, 0, 0), Volume.of(Volume.AUTO, 1_000, 940, 0));
        assertEquals(new Volume(500, 800, 95), Volume.of(Volume.AUTO, 1_000, 140, 800));
        assertEquals(new Volume(60, 20, 0), Volume.of(Volume.AUTO, 1_000, 80, 20));
        assertEquals(new Volume(750, 0, 0), Volume.of(5_000, 1_000, 1_000, 0));
    }

    @Test
    void nothingIsCutForAShortageThatAnEmptyStoreWouldNotEnd() {
        assertEquals(500, Volume.of(Volume.AUTO, 1_000, -50, 20).limit(10, 10));
    }

    @Test
    void sharedPayloadsCountOnce() {
        assertEquals(50_000, new Volume(500, 100, 0).limit(10_000, 10_000));
    }
}
