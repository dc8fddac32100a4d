package io.carillon.budget;

/**
 * Stops queues and streams from borrowing disk space before the volume is full. Once free space is
 * low, the store may grow by half of what is left; the other half is for compactions and all other
 * data. The resulting cap is never below what is already borrowed, so other files cause no
 * deletions until a shortage has lasted. On one thread.
 */
public final class FreeSpaceLimit {
    private static final long LOW_BYTES_MIN = 256L << 20;
    private static final long LOW_BYTES_MAX = 8L << 30;
    private static final long LASTING_MILLIS = 5 * 60_000;

    /** The space that logs and compactions need on a nearly full volume. */
    private static final long WORKING_BYTES = 64L << 20;

    /** Keeps rounding errors from trimming queues. */
    private static final long GROWTH_BYTES_MIN = 1 << 20;

    /**
     * Messages that a backup pins are dropped only to make room for new data of at least a
     * sixteenth of their size.
     */
    private static final int PINNED_DIVISOR = 16;

    /** The part of the low free space that even data which cannot be trimmed leaves unused. */
    private static final int MARGIN_DIVISOR = 16;

    private Sample last;
    private Allowance allowance = Allowance.UNLIMITED;

    /**
     * The borrowed bytes. The value falls no faster than the store's size, because reports are
     * missing at startup and in a failover.
     */
    private long borrowedBytes;

    /** The store's growth since free space became low. */
    private long grownBytes;

    /** The growth at which the store has used its half. */
    private long grownBytesMax = Long.MAX_VALUE;

    private long shortMillis;

    /**
     * One measurement.
     *
     * @param spareBytes the free space above the reserve; negative while messages are rejected
     * @param pinnedBytes the part of the store that a backup shares, so deleting it frees nothing
     * @param sharesBytes the guaranteed shares of the queues that borrow
     */
    public record Sample(
            long spareBytes,
            long storeBytes,
            long pinnedBytes,
            long borrowedBytes,
            long sharesBytes) {
        long unpinnedBytes() {
            return Math.max(0, storeBytes - pinnedBytes);
        }

        /** The space that exists for the store. */
        long spaceBytes() {
            return unpinnedBytes() + spareBytes;
        }

        /**
         * Returns the most that remains borrowed once the pinned messages, which are the oldest,
         * are deleted.
         */
        long unpinnedLoanBytes() {
            return Math.max(0, unpinnedBytes() - sharesBytes);
        }

        long lowBytes() {
            return Math.max(
                    Math.clamp(spaceBytes() / 2, LOW_BYTES_MIN, LOW_BYTES_MAX), pinnedBytes / 4);
        }
    }

    public FreeSpaceLimit(Sample first) {
        last = first;
        borrowedBytes = first.storeBytes();
    }

    /** Takes a measurement, {@code millis} after the previous one. */
    public Allowance update(Sample now, long millis) {
        long limit = allowance.limit(borrowedBytes);
        track(now);
        limit = Math.min(limit, limitInLastingShortage(now, millis));
        long spare = now.spareBytes();
        // Compactions make the store's size oscillate, so a cap is lifted only with a margin.
        if (spare > (allowance.capped() ? 3 : 1) * grownBytes) {
            long growth = Math.max(spare - now.lowBytes() / 2, (spare - grownBytes) / 2);
            grownBytesMax = grownBytes + growth;
            allowance = new Allowance(false, Math.max(GROWTH_BYTES_MIN, growth));
            return allowance;
        }
        if (grownBytes > Math.max(grownBytesMax, now.pinnedBytes() / PINNED_DIVISOR)
                && now.pinnedBytes() > 0
                && now.borrowedBytes() > now.unpinnedLoanBytes()) {
            limit = Math.clamp(now.unpinnedLoanBytes() - WORKING_BYTES, 0, limit);
        }
        if (spare > 0) {
            // The lower bound spares small borrowers when other data fills the store.
            limit = Math.clamp(limit, spare / 4, borrowedBytes + spare / 2);
        }
        allowance = new Allowance(true, limit);
        return allowance;
    }

    /** Returns the free space at which protected queues and retained messages stop growing. */
    public long marginBytes() {
        return Math.clamp(last.spareBytes() + grownBytes, 0, last.lowBytes()) / MARGIN_DIVISOR;
    }

    private void track(Sample now) {
        long shrunk = Math.max(0, last.storeBytes() - now.storeBytes());
        borrowedBytes = Math.max(now.borrowedBytes(), borrowedBytes - shrunk);
        // Deleting a backup unpins files, which is no growth.
        long unpinned =
                Math.max(
                        0,
                        Math.min(
                                last.pinnedBytes() - now.pinnedBytes(),
                                now.spaceBytes() - last.spaceBytes()));
        long growth = now.unpinnedBytes() - last.unpinnedBytes() - unpinned;
        grownBytes = now.spareBytes() < now.lowBytes() ? Math.max(0, grownBytes + growth) : 0;
        last = now;
    }

    /** Lowers the limit enough to accept messages again, unless even that would not help. */
    private long limitInLastingShortage(Sample now, long millis) {
        long shortBytes = Math.clamp(now.spaceBytes() / 4, 0, WORKING_BYTES);
        long slowedBytes = 2 * marginBytes();
        shortMillis =
                now.spareBytes() < Math.max(shortBytes, slowedBytes) ? shortMillis + millis : 0;
        if (shortMillis < LASTING_MILLIS) {
            return Long.MAX_VALUE;
        }
        shortMillis = 0;
        if (now.spareBytes() >= shortBytes) { // only the margin is used up
            borrowedBytes = Math.max(0, borrowedBytes - (2 * slowedBytes - now.spareBytes()));
            return borrowedBytes;
        }
        long missing = 2 * shortBytes - now.spareBytes();
        long kept = Math.min(borrowedBytes, now.unpinnedLoanBytes()) - missing;
        if (kept <= now.pinnedBytes() / PINNED_DIVISOR || now.borrowedBytes() < missing) {
            return Long.MAX_VALUE;
        }
        borrowedBytes = kept;
        grownBytes = 2 * shortBytes + missing; // keeps the cap until the space has returned
        return kept;
    }
}
