package io.carillon.cluster.ownership;

/**
 * Bounds of a drain.
 *
 * @param millisMax after which it ends, whatever is left
 * @param parallelMax transfers at a time once it is behind schedule
 * @param retryMillis between two looks at what is left
 */
public record DrainSettings(long millisMax, int parallelMax, long retryMillis) {
    public static final DrainSettings DEFAULT = new DrainSettings(20_000, 4, 100);

    public DrainSettings {
        if (millisMax < 0 || parallelMax < 1 || retryMillis < 1) {
            throw new IllegalArgumentException(
                    "drain timeout, concurrency and retry delay must be positive");
        }
    }
}
