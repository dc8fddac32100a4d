package io.carillon.budget;

import io.carillon.budget.ShardUsage.Debt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A node's view of all volumes and borrowers. Every volume must hold the debts of the shards that
 * have a replica on it.
 *
 * <p>There is no coordinator: a debt is cut back by the amount that it and the less idle ones
 * exceed a limit. That does not depend on how far the cut-back of the more idle ones has come, and
 * a missing report only delays a cut. Any thread.
 */
public final class DiskBudget {
    private final Map<Integer, ShardUsage> led = new ConcurrentHashMap<>();
    private final Map<Integer, Map<String, Borrower>> firstInLine = new ConcurrentHashMap<>();
    private volatile @Nullable Volume volume;
    private volatile IntPredicate replicas = _ -> true;
    private volatile List<Node> others = List.of();

    /** A node's latest report, and the shards that have a replica there. */
    public record Node(BudgetReport report, IntPredicate replicas) {}

    /** A queue that exceeds its share, as the metrics show it. */
    public record Borrower(long bytes, long secondsLeft) {}

    public void setVolume(Volume measured) {
        volume = measured;
    }

    public void setCluster(IntPredicate ownReplicas, List<Node> otherNodes) {
        replicas = ownReplicas;
        others = otherNodes;
    }

    /** False for a broker without a disk. */
    public boolean exists() {
        return volume != null;
    }

    /** Null for a broker without a disk. */
    public @Nullable BudgetReport report() {
        Volume own = volume;
        return own == null ? null : new BudgetReport(own, List.copyOf(led.values()));
    }

    /**
     * Records the usage of a shard that is led here, and returns the outlook of each of its debts.
     */
    public List<Outlook> update(ShardUsage usage) {
        led.put(usage.shard(), usage);
        List<Outlook> outlooks =
                new ArrayList<>(Collections.nCopies(usage.debts().size(), Outlook.SAFE));
        Volume own = volume;
        if (own != null) {
            judge(usage, own, usageOn(replicas.or(shard -> shard == usage.shard())), outlooks);
        }
        for (Node node : others) {
            if (node.replicas().test(usage.shard())) {
                judge(usage, node.report().volume(), usageOn(node.replicas()), outlooks);
            }
        }
        return outlooks;
    }

    /** Sets the borrowers of a shard that the metrics show, by client ID. */
    public void show(int shard, Map<String, Borrower> borrowers) {
        firstInLine.put(shard, borrowers);
    }

    /** The shard has no borrowers, or is no longer led here. */
    public void remove(int shard) {
        led.remove(shard);
        firstInLine.remove(shard);
    }

    public Map<String, Borrower> borrowers() {
        Map<String, Borrower> all = new HashMap<>();
        firstInLine.values().forEach(all::putAll);
        return all;
    }

    /** What is borrowed on this node's volume. */
    public long borrowedBytes() {
        return usageOn(replicas).stream().mapToLong(ShardUsage::bytes).sum();
    }

    /** What may be borrowed on this node's volume. */
    public long limitBytes() {
        Volume own = volume;
        return own == null ? 0 : limit(own, usageOn(replicas));
    }

    /** A shard counts once while both its old and its new leader report it. */
    private Collection<ShardUsage> usageOn(IntPredicate shards) {
        Map<Integer, ShardUsage> all = new HashMap<>(led);
        others.forEach(
                node ->
                        node.report()
                                .shards()
                                .forEach(each -> all.putIfAbsent(each.shard(), each)));
        all.keySet().removeIf(shard -> !shards.test(shard));
        return all.values();
    }

    private static long limit(Volume disk, Collection<ShardUsage> all) {
        return disk.limit(
                all.stream().mapToLong(ShardUsage::bytes).sum(),
                all.stream().mapToLong(ShardUsage::peakBytes).sum());
    }

    private static void judge(
            ShardUsage own, Volume disk, Collection<ShardUsage> all, List<Outlook> outlooks) {
        long limit = limit(disk, all);
        for (int i = 0; i < outlooks.size(); i++) {
            outlooks.set(
                    i,
                    outlooks.get(i)
                            .worst(Outlook.of(own.debts().get(i), withLater(own, i, all), limit)));
        }
    }

    /** The sum of a debt and those that are cut back after it. Protected ones all rank alike. */
    private static Debt withLater(ShardUsage own, int index, Collection<ShardUsage> all) {
        Debt sum = new Debt(own.debts().get(index).idleSinceMillis(), 0, 0);
        for (ShardUsage usage : all) {
            for (int i = 0; i < usage.debts().size(); i++) {
                Debt debt = usage.debts().get(i);
                boolean winsTie =
                        usage.shard() == own.shard() ? i >= index : usage.shard() > own.shard();
                if (debt.isProtected()
                        || debt.idleSinceMillis() > sum.idleSinceMillis()
                        || (debt.idleSinceMillis() == sum.idleSinceMillis() && winsTie)) {
                    sum = sum.plus(debt);
                }
            }
        }
        return sum;
    }
}
