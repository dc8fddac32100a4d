package io.carillon.budget;

/**
 * The disk of one node, and how much of it borrowers may use: the streams, and the queues beyond
 * their guaranteed share. Only its {@link Allowance} and {@link Headroom} depend on free space.
 *
 * @param budgetBytes what borrowers may use of it
 * @param storeBytes the size of the store's files
 * @param ceilingBytes what borrowers may use including their guaranteed shares
 * @param configured whether the operator chose the budget; a quorum cannot overrule it then
 */
public record Volume(
        long budgetBytes,
        long storeBytes,
        long ceilingBytes,
        boolean configured,
        Allowance allowance,
        Headroom headroom) {
    /** The configured budget that stands for half of the volume. */
    public static final long AUTO = -1;

    private static final long HEADROOM_BYTES_MAX = 4L << 30;

    /** Derives the limits from {@code storage.queueBudget} and the size of the volume. */
    public static Volume of(long configured, long totalBytes, long freeBytesMin, long storeBytes) {
        // A reserve of more than half the volume is meant to reject messages, not to delete them.
        long usable = totalBytes - Math.min(freeBytesMin, totalBytes / 2);
        long ceiling =
                configured == AUTO
                        ? usable / 5 * 3
                        : usable - Math.min(usable / 4, HEADROOM_BYTES_MAX);
        long budget = Math.min(configured == AUTO ? totalBytes / 2 : configured, ceiling);
        return new Volume(
                budget,
                storeBytes,
                ceiling,
                budget == configured,
                Allowance.UNLIMITED,
                Headroom.UNLIMITED);
    }

    public Volume with(Allowance other) {
        return new Volume(budgetBytes, storeBytes, ceilingBytes, configured, other, headroom);
    }

    public Volume with(Headroom other) {
        return new Volume(budgetBytes, storeBytes, ceilingBytes, configured, allowance, other);
    }

    /** Returns how much the large queues may hold, including their guaranteed shares. */
    long queuesLimit(long queuesBytes) {
        return stretched(headroom.queues().limit(queuesBytes), queuesBytes);
    }

    /**
     * Returns how much may be borrowed on this volume. Guaranteed shares can take at most three
     * quarters of that.
     *
     * @param peakBytes the most that was borrowed recently. The store shrinks long after queues are
     *     trimmed, so comparing it with the current amount would trim them again.
     */
    long limit(long borrowedBytes, long peakBytes, long sharesBytes) {
        long stored = storeBytes > budgetBytes ? Math.max(peakBytes, borrowedBytes) : borrowedBytes;
        long limit = stretched(budgetBytes, stored);
        long besideShares = stretched(ceilingBytes, stored + sharesBytes) - sharesBytes;
        return Math.min(Math.clamp(besideShares, limit / 4, limit), allowance.limit(borrowedBytes));
    }

    /** Raises a limit if the counted bytes exceed the store's size, and so are overestimated. */
    private long stretched(long limitBytes, long countedBytes) {
        return (long) (limitBytes * Math.max(1, (double) countedBytes / Math.max(1, storeBytes)));
    }
}
