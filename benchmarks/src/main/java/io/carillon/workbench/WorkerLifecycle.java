package io.carillon.workbench;

import io.carillon.check.access.AccessAdmin;
import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.testing.ExampleWorker;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Workers scale out, are redeployed, lose the queue's node and scale in, among poison jobs. */
public record WorkerLifecycle(Project project, Consumer<String> notes, int jobs, int workersMax) {
    private static final int POISON_JOBS = 10;
    private static final int WORKERS_MIN = 2;
    private static final List<ExampleWorker> LANGUAGES =
            Stream.concat(
                            Stream.of(ExampleWorker.JAVASCRIPT),
                            Collections.nCopies(9, ExampleWorker.PYTHON).stream())
                    .toList();

    public void run() throws IOException, InterruptedException {
        AccessAdmin admin = new AccessAdmin(project.work());
        try (Nodes nodes = Nodes.start(project, 3, admin.settings().toArray(String[]::new));
                WorkerPool workers = new WorkerPool(project, nodes, LANGUAGES)) {
            nodes.awaitCalm();
            long begin = System.nanoTime();
            JobQueue queue = new JobQueue(admin, nodes.node(0)).create("round-robin");
            queue.fill(jobs, 1_000, job -> isPoison(job) ? "poison" : "0.04");
            deploy(workers);

            workers.awaitFinished(jobs * 6 / 10);
            String name = queue.state().orElseThrow().getNode();
            ClusterNode leader =
                    nodes.nodes().stream()
                            .filter(node -> node.name().equals(name))
                            .findFirst()
                            .orElseThrow();
            require(
                    workers.finished() < jobs - POISON_JOBS,
                    "the jobs ran out before the kill; use an idle machine");
            leader.kill();
            notes.accept(
                    "workers: killed the queue's leader after %,d jobs"
                            .formatted(workers.finished()));

            workers.awaitFinished(jobs * 97 / 100);
            workers.scaleTo(WORKERS_MIN);
            verify(workers, new JobQueue(admin, nodes.others(leader).getFirst()));
            notes.accept(
                    "workers: all %,d good jobs finished in %.0f s, and exactly the %d poison jobs are dead letters; %d jobs repeated after the kill, %d worker restarts"
                            .formatted(
                                    workers.finished(),
                                    (System.nanoTime() - begin) / 1e9,
                                    POISON_JOBS,
                                    repeated(workers).size(),
                                    workers.crashes()));
        }
    }

    private void deploy(WorkerPool workers) throws IOException, InterruptedException {
        workers.scaleTo(WORKERS_MIN);
        workers.awaitFinished(jobs / 100);
        workers.scaleTo(workersMax);
        workers.redeploy();
        // A job that the last old worker gave back would be among the next ones.
        workers.awaitFinished(Math.min(jobs - POISON_JOBS, workers.finished() + 5 * workersMax));
        require(
                repeated(workers).isEmpty(),
                "the redeployment repeated the jobs " + repeated(workers));
        notes.accept(
                "workers: scaling to %d and redeploying repeated no job".formatted(workersMax));
    }

    private void verify(WorkerPool workers, JobQueue queue)
            throws IOException, InterruptedException {
        workers.awaitFinished(jobs - POISON_JOBS);
        workers.await(
                "an empty queue",
                () -> queue.state().filter(state -> state.getMessages() == 0).isPresent());
        List<Integer> poison = IntStream.range(0, jobs).filter(this::isPoison).boxed().toList();
        List<Integer> dead = queue.deadLetters();
        require(dead.equals(poison), "the dead letters are " + dead + " instead of " + poison);
    }

    private List<Integer> repeated(WorkerPool workers) {
        return workers.repeated().filter(job -> !isPoison(job)).boxed().toList();
    }

    private boolean isPoison(int job) {
        int distance = jobs / POISON_JOBS;
        return job % distance == distance - 1;
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new HarnessException("workers failed: " + failure);
        }
    }
}
