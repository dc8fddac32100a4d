package io.carillon.bench.report;

import org.jspecify.annotations.Nullable;

/**
 * The counters of one event loop's clients; {@link CounterSnapshot} explains each. Only that loop
 * touches them, so counting costs one addition. Other threads ask the loop for a {@link #snapshot}.
 */
public final class Counters {
    public long sent;
    public long acknowledged;
    public long refused;
    public long delivered;
    public long foreign;
    public long closed;
    public long stalls;
    public long lastDeliveryNanos;

    private @Nullable String firstFault;

    /** Keeps the first fault, which usually causes the others. */
    public void fault(String fault) {
        if (firstFault == null) {
            firstFault = fault;
        }
    }

    public @Nullable String firstFault() {
        return firstFault;
    }

    public CounterSnapshot snapshot() {
        return new CounterSnapshot(
                sent, acknowledged, refused, delivered, foreign, closed, stalls, lastDeliveryNanos);
    }
}
