package io.carillon.check.leaders;

import io.carillon.check.load.LoadContext;
import io.carillon.nodes.Nodes;
import io.carillon.testing.cluster.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Samples the metrics of all nodes once a second, and records the elections that they show. */
public final class LeaderMonitor implements AutoCloseable {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** A thread per request, so that a stalled node does not delay the others' samples. */
    private final ExecutorService requests = Executors.newCachedThreadPool();

    private final Set<Integer> inFlight = ConcurrentHashMap.newKeySet();
    private final Nodes nodes;
    private final LoadContext context;
    private final LeaderChanges changes;

    /** Records the current leaders, and starts sampling. */
    public LeaderMonitor(Nodes nodes, LoadContext context) {
        this.nodes = nodes;
        this.context = context;
        this.changes = new LeaderChanges(context::record);
        sampleAll(Runnable::run);
        timer.scheduleWithFixedDelay(() -> sampleAll(requests), 1, 1, TimeUnit.SECONDS);
    }

    private void sampleAll(Executor executor) {
        List<ClusterNode> all = nodes.nodes();
        for (int i = 0; i < all.size(); i++) {
            int number = i;
            if (all.get(number).isAlive() && inFlight.add(number)) {
                executor.execute(() -> sample(number, all.get(number)));
            }
        }
    }

    private void sample(int number, ClusterNode node) {
        try {
            Map<String, Double> series = node.series("carillon_shard");
            changes.sample(context.nanos(), number, series);
        } finally {
            inFlight.remove(number);
        }
    }

    @Override
    public void close() {
        timer.close();
        requests.close();
    }
}
