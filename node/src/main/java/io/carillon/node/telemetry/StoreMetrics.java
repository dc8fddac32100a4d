package io.carillon.node.telemetry;

import io.carillon.budget.DiskBudget;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.MetricTable;
import io.carillon.node.guard.DiskGuard;
import io.carillon.shard.Shards;
import io.carillon.storage.Store;
import io.carillon.storage.rocks.RocksFigure;
import io.carillon.storage.rocks.RocksStore;
import java.util.Map;
import java.util.function.Supplier;

/** Binds the metrics of the store and its disk. */
public final class StoreMetrics {
    private static final Map<Metric, RocksFigure> ROCKS =
            Map.of(
                    Metric.STORE_TABLE_BYTES, RocksFigure.TABLE_BYTES,
                    Metric.STORE_MEMORY_BYTES, RocksFigure.MEMORY_BYTES,
                    Metric.STORE_CACHE_BYTES, RocksFigure.CACHE_BYTES,
                    Metric.STORE_KEYS, RocksFigure.KEYS,
                    Metric.STORE_COMPACTIONS, RocksFigure.COMPACTIONS,
                    Metric.STORE_COMPACTION_PENDING_BYTES, RocksFigure.PENDING_COMPACTION_BYTES,
                    Metric.STORE_WRITES_STOPPED, RocksFigure.WRITES_STOPPED);

    private StoreMetrics() {}

    /** Each shard's largest queues above their guaranteed share. */
    public static MetricTable borrowers(Supplier<Map<String, DiskBudget.Borrower>> borrowers) {
        return new MeterTable<>("client", borrowers)
                .namingClients()
                .with(
                        Metric.Kind.GAUGE,
                        "queue.borrowed.bytes",
                        "What a queue holds beyond its guaranteed share; for the 8 largest working and abandoned borrowers of each shard",
                        DiskBudget.Borrower::bytes)
                .with(
                        Metric.Kind.GAUGE,
                        "queue.budget.left.seconds",
                        "Time until that queue rejects publishes, or is cut back if it is abandoned; at most a year",
                        DiskBudget.Borrower::secondsLeft);
    }

    public static void count(BrokerMetrics.Builder metrics, RocksStore store) {
        ROCKS.forEach((metric, figure) -> metrics.read(metric, () -> store.read(figure)));

        metrics.read(
                        Metric.STORE_WRITES_SLOWED,
                        () -> store.read(RocksFigure.DELAYED_WRITE_RATE) > 0 ? 1 : 0)
                .read(Metric.STORE_WRITES, store::writes);
    }

    /** The metrics that do not depend on the storage engine. */
    public static void count(
            BrokerMetrics.Builder metrics, Store store, DiskGuard disk, Shards shards) {
        DiskBudget budget = shards.diskSpace().budget();
        metrics.read(Metric.STORE_FAILED, () -> store.failure() == null ? 0 : 1)
                .read(Metric.STORE_BYTES, store::diskBytes)
                .read(Metric.DISK_FREE_BYTES, disk::freeBytes)
                .read(Metric.DISK_FREE_MIN_BYTES, disk::freeBytesMin)
                .read(Metric.DISK_BUDGET_BYTES, budget::limitBytes)
                .read(Metric.DISK_BUDGET_USED_BYTES, budget::borrowedBytes)
                .read(Metric.DISK_BUDGET_RESERVED_BYTES, budget::reservedBytes)
                .read(Metric.DISK_FULL, () -> shards.fullDisk() == null ? 0 : 1);
    }
}
