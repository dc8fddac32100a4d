package io.carillon.budget;

import java.util.List;

/**
 * What the queues and streams of one shard use of the disk budget.
 *
 * @param peakBytes the highest sum of its debts in the last minute or two
 * @param sharesBytes the stored size of the guaranteed shares of the queues that borrow
 * @param reservedBytes the shard's part of the streams' reservations, used or not
 * @param queues the whole sizes on disk of the large queues, whether they borrow or not, and of the
 *     retained messages
 */
public record ShardUsage(
        int shard,
        long peakBytes,
        long sharesBytes,
        long reservedBytes,
        List<Debt> debts,
        List<Debt> queues) {
    ShardUsage(int shard, long peakBytes, long sharesBytes, long reservedBytes, List<Debt> debts) {
        this(shard, peakBytes, sharesBytes, reservedBytes, debts, List.of());
    }

    public long bytes() {
        return debts.stream().mapToLong(Debt::bytes).sum();
    }

    long storedBytes() {
        return debts.stream().mapToLong(Debt::storedBytes).sum();
    }
}
