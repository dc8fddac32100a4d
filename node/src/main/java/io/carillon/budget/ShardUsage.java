package io.carillon.budget;

import java.util.List;

/**
 * What the queues of one shard have borrowed.
 *
 * @param peakBytes the highest sum of the last minute or two
 * @param debts in the order in which they are cut back
 */
public record ShardUsage(int shard, long peakBytes, List<Debt> debts) {
    /** One borrower, or several that have been idle for about as long. */
    public record Debt(long idleSinceMillis, long bytes, long growthPerSecond) {
        /** The idle time of protected queues, which sorts them last. */
        public static final long PROTECTED = Long.MAX_VALUE;

        public boolean isProtected() {
            return idleSinceMillis == PROTECTED;
        }

        public Debt plus(Debt other) {
            return new Debt(
                    idleSinceMillis, bytes + other.bytes, growthPerSecond + other.growthPerSecond);
        }
    }

    public long bytes() {
        return debts.stream().mapToLong(Debt::bytes).sum();
    }
}
