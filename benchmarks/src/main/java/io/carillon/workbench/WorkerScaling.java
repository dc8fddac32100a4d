package io.carillon.workbench;

import io.carillon.check.access.AccessAdmin;
import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.testing.ExampleWorker;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Compares one worker with many that join it on the same backlog, with jobs of 100 ms. */
public record WorkerScaling(Project project, Consumer<String> notes, int workersMax) {
    private static final List<String> STRATEGIES =
            List.of("round-robin", "least-loaded", "sticky-topic", "sticky-publisher");
    private static final double EFFICIENCY_MIN = 0.9;

    public void run() throws IOException, InterruptedException {
        AccessAdmin admin = new AccessAdmin(project.work());
        List<String> missed = new ArrayList<>();
        try (Nodes nodes = Nodes.start(project, 1, admin.settings().toArray(String[]::new))) {
            for (int kilobytes : List.of(1, 500)) {
                for (String strategy : STRATEGIES) {
                    String load = strategy + " at " + kilobytes + " kB";
                    JobQueue queue = new JobQueue(admin, nodes.node(0)).create(strategy);
                    // Twice what is measured, so that no worker runs out of jobs.
                    queue.fill(40 * (workersMax + 1), kilobytes * 1_000, _ -> "0.1");
                    if (speedup(nodes, load) < EFFICIENCY_MIN * workersMax) {
                        missed.add(load);
                    }
                    queue.delete();
                }
            }
        }
        if (!missed.isEmpty()) {
            throw new HarnessException("worker-scaling missed its target for " + missed);
        }
    }

    private double speedup(Nodes nodes, String load) throws IOException, InterruptedException {
        try (WorkerPool workers = new WorkerPool(project, nodes, List.of(ExampleWorker.PYTHON))) {
            double one = jobsPerSecond(workers, 1, 10);
            double many = jobsPerSecond(workers, workersMax, 20);
            notes.accept(
                    "worker-scaling, %s: %.1f jobs/s with one worker, %.1f with %d: %.1f times"
                            .formatted(load, one, many, workersMax, many / one));
            return many / one;
        }
    }

    /** Times whole rounds, because workers that start together also finish together. */
    private static double jobsPerSecond(WorkerPool workers, int count, int rounds)
            throws IOException, InterruptedException {
        workers.scaleTo(count);
        workers.awaitFinished(workers.finished() + 2 * count);
        int before = workers.finished();
        long begin = System.nanoTime();
        workers.awaitFinished(before + rounds * count);
        return (workers.finished() - before) * 1e9 / (System.nanoTime() - begin);
    }
}
