package io.carillon.budget;

/**
 * What the disk budget means for a queue, a whole stream, or all protected queues together.
 *
 * @param usedBytes what it holds
 * @param limitBytes the most that it may hold, given what the others hold
 * @param secondsLeft until it reaches its limit, at the current growth
 */
public record Outlook(long usedBytes, long limitBytes, long secondsLeft) {
    private static final long YEAR_SECONDS = 365L * 24 * 3_600;

    static final Outlook SAFE = new Outlook(0, Long.MAX_VALUE, YEAR_SECONDS);

    public boolean isExceeded() {
        return usedBytes > limitBytes;
    }

    public double fill() {
        return (double) usedBytes / Math.max(1, limitBytes);
    }

    /** The time until the limit is reached if at least that many bytes are added per second. */
    public long secondsLeft(long growthPerSecond) {
        return Math.min(secondsLeft, secondsToFill(limitBytes - usedBytes, growthPerSecond));
    }

    static long secondsToFill(long roomBytes, long growthPerSecond) {
        if (roomBytes <= 0) {
            return 0;
        }
        return growthPerSecond > 0
                ? Math.min(roomBytes / growthPerSecond, YEAR_SECONDS)
                : YEAR_SECONDS;
    }
}
