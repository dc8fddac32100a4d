package io.carillon.incident;

import org.HdrHistogram.Histogram;

/** What the clients have observed. The histograms are in microseconds. */
public final class Tally {
    public final Histogram acknowledgement = new Histogram(2);
    final Histogram lag = new Histogram(2);
    long sent;
    long acknowledged;
    public long failed;
    public long delivered;
    public long reordered;

    public static double p99Millis(Histogram micros) {
        return micros.getValueAtPercentile(99) / 1_000.0;
    }
}
