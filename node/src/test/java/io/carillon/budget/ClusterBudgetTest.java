package io.carillon.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.budget.Debt.Kind;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterBudgetTest {
    private static final Debt QUEUE = debt(Kind.QUEUE, 700);

    private final DiskBudget budget = new DiskBudget();

    private static Debt debt(Kind kind, long bytes) {
        return new Debt(kind, 1, 1, bytes, 10);
    }

    private static ShardUsage usage(int shard, Debt debt) {
        return new ShardUsage(shard, debt.bytes(), 0, 0, List.of(debt));
    }

    private static Volume auto(long budgetBytes) {
        return Volume.of(Volume.AUTO, 2 * budgetBytes, 0, 1 << 20);
    }

    /** Creates a node that has replicas of shards 0 and 1. */
    private static DiskBudget.Node node(Volume volume, ShardUsage... led) {
        return new DiskBudget.Node(
                BudgetReport.decode(new BudgetReport(volume, List.of(led)).encode()),
                shard -> shard < 2);
    }

    /** This node has a budget of 1,000, and each shard has three replicas. */
    private ShardBudget limits(ShardUsage own, DiskBudget.Node... others) {
        budget.setVolume(auto(1_000));
        budget.setCluster(_ -> true, _ -> 3, List.of(others));
        return budget.update(own);
    }

    private long queueLimit(DiskBudget.Node... others) {
        return limits(usage(0, QUEUE), others).ofQueue(QUEUE).limitBytes();
    }

    @ParameterizedTest
    @CsvSource({
        "QUEUE, 1, 100, 900",
        "QUEUE, 1, 9000, 500",
        "QUEUE, 4, 400, 600",
        "QUEUE, 4, 9000, 200",
        "STREAM, 1, 9000, 500",
        "PROTECTED_QUEUE, 1, 400, 600",
        "PROTECTED_QUEUE, 9, 9000, 500",
        "RESERVED_STREAM, 1, 700, 300",
        "RESERVED_STREAM, 1, 9000, 250"
    })
    void othersCannotTakeAQueuesPart(Kind kind, int count, long bytes, long limit) {
        assertEquals(
                limit, queueLimit(node(auto(1_000), usage(1, new Debt(kind, 1, count, bytes, 0)))));
    }

    @Test
    void aSmallVolumeDecidesOnlyInAQuorumOrWithAConfiguredBudget() {
        assertEquals(1_000, queueLimit(node(auto(100)), node(auto(5_000))));
        assertEquals(1_000, queueLimit(node(auto(100))));
        assertEquals(200, queueLimit(node(auto(100)), node(auto(200))));
        assertEquals(100, queueLimit(node(Volume.of(100, 9_000, 0, 1 << 20)), node(auto(5_000))));
    }

    @Test
    void freeSpaceDecidesOnlyInAQuorum() {
        DiskBudget.Node tight =
                node(Volume.of(2_000, 9_000, 0, 1 << 20).with(new Allowance(true, 100)));
        assertEquals(1_000, queueLimit(tight, node(auto(1_000))));
        assertEquals(100, queueLimit(tight, tight));
        assertEquals(750, queueLimit(tight, node(auto(1_000).with(new Allowance(false, 50)))));
    }

    @Test
    void theShorterReportsOfEarlierReleasesSetNoCap() {
        Volume capped = auto(50).with(new Allowance(true, 1));
        byte[] report =
                new BudgetReport(capped.with(new Headroom(new Allowance(true, 1), 2, 3)), List.of())
                        .encode();
        assertEquals(
                capped, BudgetReport.decode(Arrays.copyOf(report, report.length - 4)).volume());
        assertEquals(
                auto(50), BudgetReport.decode(Arrays.copyOf(report, report.length - 6)).volume());
    }

    private static Volume withSpare(long spareBytes) {
        return auto(1_000).with(new Headroom(Allowance.UNLIMITED, spareBytes, 100));
    }

    @ParameterizedTest
    @CsvSource({"5000, 5000, -3.9", "0, 5000, -3.9", "0, 150, 0.95", "0, 100, 1"})
    void protectedQueuesGrowUntilAQuorumReachesItsMargin(long first, long second, double fill) {
        ShardBudget limits =
                limits(
                        usage(0, debt(Kind.PROTECTED_QUEUE, 9_000)),
                        node(withSpare(first)),
                        node(withSpare(second)));
        assertEquals(fill, limits.ofProtectedQueues().fill(), 0.001);
        assertEquals(fill < 1, budget.hasHeadroom(0));
    }

    @Test
    void theTimeLeftIncludesWhatAbandonedQueuesGiveUp() {
        ShardUsage abandoned =
                new ShardUsage(1, 0, 0, 0, List.of(), List.of(debt(Kind.QUEUE, 500)));
        ShardBudget limits =
                limits(
                        usage(0, debt(Kind.PROTECTED_QUEUE, 1)),
                        node(withSpare(1_100), abandoned),
                        node(withSpare(1_100)));
        assertEquals(150, limits.ofProtectedQueues().secondsLeft());
    }

    @ParameterizedTest
    @CsvSource({"0, " + Long.MAX_VALUE, "300, 500", "700, 100", "850, 50", "2000, 0"})
    void abandonedQueuesGetWhatProtectedOnesLeave(long protectedBytes, long limit) {
        Volume tight = auto(1_000).with(new Headroom(new Allowance(true, 1_000), 500, 100));
        List<Debt> queues =
                List.of(
                        debt(Kind.PROTECTED_QUEUE, protectedBytes),
                        new Debt(Kind.QUEUE, 0, 2, 200, 0),
                        QUEUE);
        DiskBudget.Node leader = node(tight, new ShardUsage(1, 0, 0, 0, List.of(), queues));
        ShardUsage own = new ShardUsage(0, 0, 0, 0, List.of());
        assertEquals(limit, limits(own, leader, node(tight)).abandonedLimit());
        assertEquals(Long.MAX_VALUE, limits(own, leader, node(auto(1_000))).abandonedLimit());
    }

    @Test
    void aVolumeWithoutAReplicaDoesNotCount() {
        assertFalse(
                limits(usage(2, QUEUE), node(auto(1)), node(auto(1))).ofQueue(QUEUE).isExceeded());
    }

    @Test
    void theReportOfAFormerLeaderDoesNotCount() {
        assertEquals(1_000, queueLimit(node(auto(1_000), usage(0, QUEUE))));
    }

    @ParameterizedTest
    @CsvSource({"QUEUE", "STREAM"})
    void compressedDataDoesNotPayForOtherData(Kind kind) {
        Debt text = new Debt(kind, 2, 1, 9_000, 0, 100);
        Debt video = new Debt(kind, 3, 1, 2_000, 0);
        ShardBudget limits = limits(usage(0, video), node(auto(1_000), usage(1, text)));
        assertFalse((kind == Kind.QUEUE ? limits.ofQueue(text) : limits.ofStream(2)).isExceeded());
        assertEquals(
                900,
                (kind == Kind.QUEUE ? limits.ofQueue(video) : limits.ofStream(3)).limitBytes());
    }

    @Test
    void aStreamCountsAsAWhole() {
        Debt part = debt(Kind.STREAM, 700);
        assertEquals(
                new Outlook(1_400, 1_000, 0),
                limits(usage(0, part), node(auto(1_000), usage(1, part))).ofStream(1));
        assertEquals(700, budget.remoteStreamBytes(1));
    }

    @Test
    void anUnusedReservationLimitsOnlyProtectedQueues() {
        DiskBudget.Node reserving =
                node(Volume.of(1_000, 9_000, 0, 1 << 20), new ShardUsage(1, 0, 0, 600, List.of()));
        assertEquals(1_000, queueLimit(reserving));
        assertEquals(
                400,
                limits(usage(0, debt(Kind.PROTECTED_QUEUE, 1)), reserving)
                        .ofProtectedQueues()
                        .limitBytes());
        assertEquals(600, budget.reservedBytes());
    }

    @Test
    void theBudgetAndTheBorrowersSharesFitTheVolume() {
        assertEquals(750, Volume.of(5_000, 1_000, 0, 0).budgetBytes());
        assertEquals(1_000, auto(1_000).limit(900, 900, 200));
        assertEquals(700, auto(1_000).limit(900, 900, 500));
        assertEquals(250, auto(1_000).limit(900, 900, 5_000));
    }

    @Test
    void sharedPayloadsCountOnceAndAreCutOnce() {
        assertEquals(50_000, Volume.of(500, 1_000, 0, 100).limit(10_000, 10_000, 0));
        assertEquals(8_000, Volume.of(500, 1_000, 0, 625).limit(10_000, 10_000, 0));
        assertEquals(8_000, Volume.of(500, 1_000, 0, 625).limit(8_000, 10_000, 0));
    }
}
