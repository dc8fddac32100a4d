package io.carillon.simulation.random.workload;

import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;

/** What a sink or work queue subscribes to: its topics, or a stream of them. */
record Source(String filter, boolean isStream) {
    static Source draw(RunContext run, String name, String topics) {
        if (!run.plan.has(Feature.STREAM)
                || run.plan.featureLevel() < 4
                || run.plan.has(Feature.STREAM_BUDGET)
                || !run.plan.chance(name + " reads a stream", 60)) {
            return new Source(topics, false);
        }
        run.settings.set("streams." + name + ".filter", topics);
        run.settings.draw("streams." + name + ".partitions", 1, 3, 5);
        run.settings.sometimes("streams." + name + ".partitionKey", "2");
        return new Source("$stream/" + name + "@earliest/" + topics, true);
    }
}
