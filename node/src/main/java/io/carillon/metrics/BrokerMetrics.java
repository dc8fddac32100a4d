package io.carillon.metrics;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The sources of this node's metrics. Components keep their own counters, per loop where contention
 * matters, and a read sums them. A metric without a source is not exported. Immutable; any thread.
 */
public final class BrokerMetrics {
    private final Map<Metric, LongSupplier> sources;

    private BrokerMetrics(Map<Metric, LongSupplier> sources) {
        this.sources = sources;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** The current value, or 0 without a source. */
    public long value(Metric metric) {
        LongSupplier source = sources.get(metric);
        return source == null ? 0 : source.getAsLong();
    }

    /** The metrics that have a source, in enum order. */
    public Set<Metric> shown() {
        return Collections.unmodifiableSet(sources.keySet());
    }

    /** The metrics without a source; empty in a fully wired node. */
    public Set<Metric> missing() {
        EnumSet<Metric> missing = EnumSet.allOf(Metric.class);
        missing.removeAll(sources.keySet());
        return missing;
    }

    /** Gathers the sources. One thread. */
    public static final class Builder {
        private final EnumMap<Metric, LongSupplier> sources = new EnumMap<>(Metric.class);

        private Builder() {}

        /**
         * Registers a source, which is called from any thread and must not block.
         *
         * @throws IllegalArgumentException if the metric already has a source
         */
        public Builder read(Metric metric, LongSupplier source) {
            if (sources.put(metric, source) != null) {
                throw new IllegalArgumentException(metric + " has two sources");
            }
            return this;
        }

        public BrokerMetrics build() {
            return new BrokerMetrics(new EnumMap<>(sources));
        }
    }
}
