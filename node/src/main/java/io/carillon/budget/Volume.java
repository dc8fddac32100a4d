package io.carillon.budget;

/**
 * The disk of one node.
 *
 * @param budgetBytes what borrowers may use of it
 * @param storeBytes the size of the store's files
 * @param shortBytes how much free space is missing for compaction and bursts
 */
public record Volume(long budgetBytes, long storeBytes, long shortBytes) {
    /** The configured budget that stands for half of the volume. */
    public static final long AUTO = -1;

    private static final long HEADROOM_BYTES_MAX = 4L << 30;

    /**
     * Derives the budget from a measurement.
     *
     * @param spareBytes free space above {@code storage.diskFreeMin}; negative below it
     */
    public static Volume of(long configured, long totalBytes, long spareBytes, long storeBytes) {
        long capacity = spareBytes + storeBytes;
        long wanted = configured == AUTO ? totalBytes / 2 : configured;
        if (capacity <= 0) {
            // Even an empty store would reject publishers, so dropping messages gains nothing.
            return new Volume(wanted, storeBytes, 0);
        }
        long headroom = Math.min(capacity / 4, HEADROOM_BYTES_MAX);
        return new Volume(
                Math.min(wanted, configured == AUTO ? capacity / 5 * 3 : capacity - headroom),
                storeBytes,
                Math.max(0, headroom - spareBytes));
    }

    /**
     * How much the queues on this volume may borrow. Shared and compressed messages need less space
     * than they count for, which raises the limit.
     *
     * @param peakBytes the most that they have borrowed recently. Space returns late, so a shortage
     *     is deducted from this peak: deducting it from the current amount would repeat the cut.
     */
    long limit(long borrowedBytes, long peakBytes) {
        double density = Math.max(1, (double) borrowedBytes / Math.max(1, storeBytes));
        long limit = (long) (budgetBytes * density);
        return shortBytes == 0
                ? limit
                : Math.clamp((long) (peakBytes - 2 * density * shortBytes), 0, limit);
    }
}
