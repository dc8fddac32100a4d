package io.carillon.scalebench;

import io.carillon.testing.cluster.HttpStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The work of a node, since its start or during an interval.
 *
 * @param linkBytes sent to and received from other nodes
 * @param threads CPU microseconds by "ID (NAME)"; empty for a node on another machine
 */
record NodeWork(double seconds, double linkBytes, double processMicros, Map<String, Long> threads) {
    private static final int TIMEOUT_MILLIS = 30_000;

    static NodeWork read(String metrics, Map<String, Long> threads) throws IOException {
        HttpStatus.Response page = new HttpStatus(metrics).get("/metrics", TIMEOUT_MILLIS);
        double nanos =
                page.sum("process_cpu_time_ns_total")
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "no metrics at http://"
                                                        + metrics
                                                        + "/metrics; check the node's http.bind"));
        return new NodeWork(
                System.nanoTime() / 1e9,
                page.sum("carillon_peer_bytes_total").orElse(0.0),
                nanos / 1_000,
                threads);
    }

    /** Leaves out the JIT compiler's threads, which would dominate a short run. */
    NodeWork since(NodeWork earlier) {
        Map<String, Long> used = new HashMap<>(threads);
        used.keySet().removeIf(name -> name.contains("Compiler"));
        used.replaceAll((name, micros) -> micros - earlier.threads.getOrDefault(name, 0L));
        return new NodeWork(
                seconds - earlier.seconds,
                linkBytes - earlier.linkBytes,
                processMicros - earlier.processMicros,
                used);
    }

    NodeWork withoutIdleTraffic(NodeWork idle) {
        return new NodeWork(
                seconds,
                Math.max(0, linkBytes - idle.linkBytes * seconds / idle.seconds),
                processMicros,
                threads);
    }

    double cpuMicros() {
        return threads.isEmpty()
                ? processMicros
                : threads.values().stream().mapToLong(Long::longValue).sum();
    }

    double busiestThreadShare() {
        return threads.values().stream().mapToLong(Long::longValue).max().orElse(0)
                / Math.max(1, cpuMicros());
    }

    String busiestThread() {
        return threads.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(
                        thread ->
                                Math.round(100 * busiestThreadShare())
                                        + " %"
                                        + thread.getKey().substring(thread.getKey().indexOf(' ')))
                .orElse("");
    }
}
