package io.carillon.budget;

import io.carillon.budget.Debt.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Divides the disk budget of one volume. Queues and streams that may lose messages get max-min fair
 * shares: the largest are trimmed to a common size, and smaller ones keep everything. Sizes are
 * bytes on disk, so data that compresses well is not charged for other data.
 *
 * <p>The common size does not depend on how far any trimming has progressed. So leaders need no
 * coordination, and a missing report only delays the trimming.
 */
final class Allocation {
    final Volume volume;
    final long countedBytes;
    final long usedBytes;
    final long limitBytes;
    final long reservedBytes;
    final long sharesBytes;
    final long queuesBytes;
    private final List<ShardUsage> shards;

    /** Unprotected queues and whole streams, the smallest first. */
    private final List<Debt> droppable = new ArrayList<>();

    private final Map<Long, Long> streams = new HashMap<>();
    private long protectedBytes;
    private long protectedGrowth;
    private long reservedUsedBytes;

    Allocation(Volume volume, List<ShardUsage> shards) {
        this.volume = volume;
        this.shards = shards;
        sharesBytes = sum(shards, ShardUsage::sharesBytes);
        countedBytes = sum(shards, ShardUsage::bytes);
        usedBytes = sum(shards, ShardUsage::storedBytes);
        reservedBytes = sum(shards, ShardUsage::reservedBytes);
        queuesBytes = sum(shards, shard -> sum(shard.queues(), Debt::bytes));
        limitBytes =
                volume.limit(
                        usedBytes,
                        Math.round(sum(shards, ShardUsage::peakBytes) * density()),
                        sharesBytes);
        shards.forEach(shard -> shard.debts().forEach(debt -> add(debt.onDisk())));
        streams.forEach((key, bytes) -> droppable.add(new Debt(Kind.STREAM, key, 1, bytes, 0)));
        droppable.sort(Comparator.comparingLong(Debt::averageBytes));
    }

    Allocation ignoringFreeSpace() {
        return new Allocation(volume.with(Allowance.UNLIMITED).with(Headroom.UNLIMITED), shards);
    }

    private void add(Debt debt) {
        switch (debt.kind()) {
            case QUEUE -> droppable.add(debt);
            case STREAM -> streams.merge(debt.id(), debt.bytes(), Long::sum);
            case RESERVED_STREAM -> reservedUsedBytes += debt.bytes();
            case PROTECTED_QUEUE -> {
                protectedBytes += debt.bytes();
                protectedGrowth += debt.growthPerSecond();
            }
        }
    }

    private double density() {
        return usedBytes == 0 ? 1 : (double) usedBytes / countedBytes;
    }

    /** How many counted bytes fit, at the current density. */
    long countedLimitBytes() {
        return Math.round(limitBytes / density());
    }

    boolean isExceeded() {
        return usedBytes > limitBytes;
    }

    Outlook ofQueue(Debt queue) {
        long limit = fairLimit(queue.bytes());
        long untilFull =
                Outlook.secondsToFill(
                        droppableLimit() - sum(droppable, Debt::bytes),
                        sum(droppable, Debt::growthPerSecond) + protectedGrowth);
        long untilLargest =
                Outlook.secondsToFill(
                        Math.min(limit, droppable.getLast().averageBytes()) - queue.bytes(),
                        queue.growthPerSecond());
        return new Outlook(queue.bytes(), limit, Math.max(untilFull, untilLargest));
    }

    /** Scales the limit to the whole stream, of which this volume may hold only a part. */
    Outlook ofStream(long key, long totalBytes) {
        long here = streams.getOrDefault(key, 0L);
        return here == 0
                ? Outlook.SAFE
                : new Outlook(
                        totalBytes, (long) (fairLimit(here) * ((double) totalBytes / here)), 0);
    }

    /**
     * Returns the outlook of protected queues: they grow until the disk or a configured budget is
     * full.
     */
    Outlook ofProtectedQueues() {
        Outlook onDisk = ofProtectedQueuesOnDisk();
        if (!volume.configured()) {
            return onDisk;
        }
        long limit =
                ignoringFreeSpace()
                        .remainder(
                                Math.max(reservedBytes, reservedUsedBytes),
                                sum(droppable, Debt::bytes));
        Outlook inBudget =
                new Outlook(
                        protectedBytes,
                        limit,
                        Outlook.secondsToFill(limit - protectedBytes, protectedGrowth));
        return inBudget.fill() > onDisk.fill() ? inBudget : onDisk;
    }

    /**
     * Protected queues cannot be trimmed later, so they must leave unused reservations free. The
     * scale is ten margins, which slows publishers over the last margin.
     */
    private Outlook ofProtectedQueuesOnDisk() {
        long unused =
                Math.clamp(reservedBytes - reservedUsedBytes, 0, volume.budgetBytes() / 4 * 3);
        long room = volume.headroom().roomBytes() - unused;
        long scale = Math.max(1, 10 * volume.headroom().marginBytes());
        long reclaimable = sum(abandonedQueues(), Debt::bytes);
        return new Outlook(
                scale - room,
                scale,
                Outlook.secondsToFill(room <= 0 ? 0 : room + reclaimable, protectedGrowth));
    }

    /**
     * Returns the whole size to which abandoned queues are trimmed when free space runs out,
     * whatever their guaranteed shares are.
     */
    long abandonedLimit() {
        List<Debt> abandoned = abandonedQueues();
        long left = volume.queuesLimit(queuesBytes) - (queuesBytes - sum(abandoned, Debt::bytes));
        long sharing = sum(abandoned, Debt::count);
        for (Debt next : abandoned) {
            if (next.averageBytes() > left / sharing) {
                return Math.max(0, left / sharing);
            }
            left -= next.bytes();
            sharing -= next.count();
        }
        return Long.MAX_VALUE;
    }

    /** The smallest first. */
    private List<Debt> abandonedQueues() {
        return shards.stream()
                .flatMap(shard -> shard.queues().stream())
                .filter(queues -> queues.kind() == Kind.QUEUE)
                .sorted(Comparator.comparingLong(Debt::averageBytes))
                .toList();
    }

    private long droppableLimit() {
        return remainder(reservedUsedBytes, protectedBytes);
    }

    /** Returns the bytes left for a class: reservations take up to 3/4, its rival half the rest. */
    private long remainder(long reserved, long competingBytes) {
        long pool = Math.max(limitBytes / 4, limitBytes - reserved);
        return pool - Math.min(competingBytes, pool / 2);
    }

    /** Returns the size at which a queue or stream of {@code ownBytes} would be trimmed. */
    private long fairLimit(long ownBytes) {
        long left = droppableLimit();
        long sharing = sum(droppable, Debt::count);
        boolean skipped = false;
        for (Debt other : droppable) {
            if (!skipped && other.count() == 1 && other.bytes() == ownBytes) {
                skipped = true;
            } else if (other.averageBytes() <= left / sharing) {
                left = Math.max(0, left - other.bytes());
                sharing -= other.count();
            }
        }
        return left / Math.max(1, sharing);
    }

    private static <T> long sum(List<T> items, ToLongFunction<T> value) {
        return items.stream().mapToLong(value).sum();
    }
}
