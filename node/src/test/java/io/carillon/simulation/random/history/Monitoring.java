package io.carillon.simulation.random.history;

import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import io.carillon.simulation.world.SimNode;
import java.util.IdentityHashMap;
import java.util.Map;

/** Scrapes the nodes' metrics, and sums counters over restarts. */
public final class Monitoring {

    private final Findings findings;
    private final Map<BrokerMetrics, Long> drops = new IdentityHashMap<>();

    Monitoring(Findings findings) {
        this.findings = findings;
    }

    public void scrape(SimNode node) {
        if (!node.isUp()) {
            count(node);
            return;
        }
        BrokerMetrics metrics = node.metrics();
        for (RareState state : RareState.values()) {
            if (state.metric != null && metrics.value(state.metric) > 0) {
                findings.reach(state);
            }
        }
        count(node);
    }

    private void count(SimNode node) {
        BrokerMetrics metrics = node.metrics();
        if (metrics != null) {
            drops.put(
                    metrics,
                    metrics.value(Metric.DROPPED_QUEUE_FULL)
                            + metrics.value(Metric.QUEUE_OVERFLOW));
        }
    }

    public void beforeStart(SimNode node) {
        count(node);
    }

    /** The messages that full queues have dropped. */
    public long drops() {
        return drops.values().stream().mapToLong(Long::longValue).sum();
    }
}
