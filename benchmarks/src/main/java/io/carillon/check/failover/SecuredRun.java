package io.carillon.check.failover;

import static io.carillon.check.failover.FailoverRun.log;

import io.carillon.check.failover.FleetGenerator.Request;
import io.carillon.nodes.Footprint;
import io.carillon.nodes.Nodes;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The phases of {@code --secured}: connect, warm up, steady traffic, and the loss of a node. */
record SecuredRun(
        Nodes nodes, Generators generators, int seconds, int settleSeconds, boolean reportsHeap) {
    private static final List<String> COUNTERS =
            List.of(
                    "carillon_raft_entries_total",
                    "carillon_store_writes_total",
                    "carillon_log_syncs_total");

    /** Returns true if no generator saw a violation. */
    boolean run(int devices) throws IOException, InterruptedException {
        logHeap("without devices");
        Map<String, Double> before = costs();
        generators.request(Request.CONNECT);
        if (!generators.passed()) {
            return false;
        }
        logCosts("enrolled device", devices, before, costs());
        generators.request(Request.WARM_UP);
        logHeap("with devices");
        steady();
        kill();
        log("connections taken over on the running nodes: " + takeovers());
        generators.request(Request.VERIFY_OFFLINE);
        logHeap("after the kill");
        return generators.passed();
    }

    private void steady() throws IOException, InterruptedException {
        spreadLeaders();
        log("steady traffic begins");
        Map<String, Double> before = costs();
        generators.request(Request.BEGIN_STEADY);
        TimeUnit.SECONDS.sleep(seconds);
        Map<String, Double> after = costs();
        logCosts("message", generators.request(Request.END), before, after);
    }

    private void kill() throws InterruptedException {
        generators.request(Request.BEGIN_KILL);
        // The failure of a node that leads no shard would prove little.
        spreadLeaders();
        ClusterNode victim = nodes.nodes().getLast();
        log("kill -9 of " + victim);
        victim.kill();
        if (nodes.size() == 1) {
            victim.launch();
            victim.awaitReady();
        }
        TimeUnit.SECONDS.sleep(seconds);
        generators.request(Request.PROBE);
        generators.request(Request.END);
    }

    private long takeovers() {
        return (long)
                nodes.nodes().stream()
                        .filter(ClusterNode::isAlive)
                        .mapToDouble(
                                node ->
                                        node.metric(
                                                "carillon_disconnects_total{cause=\"taken-over\"}"))
                        .sum();
    }

    private void spreadLeaders() throws InterruptedException {
        if (nodes.size() > 1) {
            LeaderPlacement.spread(nodes, settleSeconds);
        }
    }

    /** Totals of all nodes, without the counters that an older build lacks. */
    private Map<String, Double> costs() throws IOException {
        Map<String, Double> costs = new LinkedHashMap<>();
        for (String counter : COUNTERS) {
            double total = nodes.nodes().stream().mapToDouble(node -> node.metric(counter)).sum();
            if (total >= 0) {
                costs.put(counter, total);
            }
        }
        costs.put("CPU microseconds", (double) nodes.usage().cpuMicros());
        return costs;
    }

    private static void logCosts(
            String unit, long count, Map<String, Double> before, Map<String, Double> after) {
        after.forEach(
                (name, total) -> {
                    double each = (total - before.getOrDefault(name, 0.0)) / count;
                    log(String.format(Locale.ROOT, "%s per %s: %,.2f", name, unit, each));
                });
    }

    private void logHeap(String when) {
        for (ClusterNode node : nodes.nodes()) {
            if (reportsHeap && node.isAlive()) {
                log(
                        "live heap of %s %s: %s bytes"
                                .formatted(node.name(), when, Footprint.heapBytes(node.pid())));
            }
        }
    }
}
