package io.carillon.clusterbench;

import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import java.util.Arrays;

/** Compares a work queue with a shared group of persistent sessions, on the same nodes. */
record WorkQueueCost(Project project, Page page, Loads loads, int rounds) {
    void measure(String where, int count) throws InterruptedException {
        // Nodes lifts mqtt.maxInflight, so the workers get a large window too.
        try (Nodes nodes =
                Nodes.start(
                        project,
                        count,
                        "workQueues.g0.filter=bench/queue/+",
                        "workQueues.g0.maxInflight=1000")) {
            compare(nodes, where, "pipelined", "--publishers 20 --window 100");
            compare(nodes, where, "2,000/s", "--publishers 200 --rate 2000");
        }
    }

    private void compare(Nodes nodes, String where, String load, String options)
            throws InterruptedException {
        double[] ratios = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            // The queue runs first, so that any remaining warm-up counts against it.
            double queue =
                    loads.shared(nodes, "work queue, " + load, where, options + " --name queue");
            double group =
                    loads.shared(
                            nodes, "persistent group, " + load, where, options + " --persistent");
            ratios[round] = queue / group;
        }
        Arrays.sort(ratios);
        page.note(
                "CPU per message, work queue / persistent group, %s, %s: %.2f"
                        .formatted(load, where, ratios[rounds / 2]));
    }
}
