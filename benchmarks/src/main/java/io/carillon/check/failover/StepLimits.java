package io.carillon.check.failover;

/**
 * The limits of one step. In addition, no step may lose a message or a session.
 *
 * @param hasSurvivors whether some nodes stay healthy, whose clients must stay connected
 * @param leaders new leaders of any one shard
 * @param graceSeconds the time at the start that the percentile does not cover
 */
record StepLimits(
        boolean hasSurvivors, int waitMillis, int leaders, int p99Millis, int graceSeconds) {
    private static final int ANY = Integer.MAX_VALUE;

    /** Whether the failed node's sessions must be served within {@link #waitMillis} too. */
    boolean limitsReconnects() {
        return equals(KILL);
    }

    static final StepLimits KILL = new StepLimits(true, 5_000, 2, ANY, 0);
    static final StepLimits PLANNED = new StepLimits(true, 2_000, ANY, ANY, 0);
    static final StepLimits SLOW = new StepLimits(true, ANY, ANY, 250, 15);
    static final StepLimits UNTIMED = new StepLimits(true, ANY, ANY, ANY, 0);
    static final StepLimits KILL_ALL = new StepLimits(false, ANY, ANY, ANY, 0);
}
