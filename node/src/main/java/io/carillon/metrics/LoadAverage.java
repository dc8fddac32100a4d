package io.carillon.metrics;

/**
 * A counter's rate per minute, as an exponential moving average: after one span it has followed 63
 * % of a step in the rate. Starts at 0. One thread.
 */
final class LoadAverage {
    private static final double MINUTE_MILLIS = 60_000;

    private final double spanMillis;
    private double perMinute;

    LoadAverage(int spanMinutes) {
        this.spanMillis = spanMinutes * MINUTE_MILLIS;
    }

    /** Adds the counter's growth in that time, and returns the new average. */
    double next(long growth, long elapsedMillis) {
        if (elapsedMillis > 0) {
            double now = growth * MINUTE_MILLIS / elapsedMillis;
            perMinute = now + Math.exp(-elapsedMillis / spanMillis) * (perMinute - now);
        }
        return perMinute;
    }
}
