package io.carillon.workbench;

import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.testing.Directories;
import io.carillon.testing.ExampleWorker;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs workers like a Kubernetes Deployment, and counts the jobs in their output. */
final class WorkerPool implements AutoCloseable {
    private static final Pattern EVENT = Pattern.compile("(started|finished) (\\d+)");
    private static final Duration STALL = Duration.ofSeconds(60);
    private static final int POLL_MILLIS = 10;

    private final Nodes nodes;
    private final Path directory;
    private final List<ExampleWorker> languages;
    private final List<Pod> running = new ArrayList<>();
    private final List<Pod> stopping = new ArrayList<>();
    private final BitSet started = new BitSet();
    private final BitSet restarted = new BitSet();
    private final BitSet finished = new BitSet();
    private int launches;
    private int crashes;

    /** New workers take turns among the languages, and among the nodes that run. */
    WorkerPool(Project project, Nodes nodes, List<ExampleWorker> languages) throws IOException {
        this.nodes = nodes;
        this.languages = languages;
        directory = project.work().resolve("workers");
        Directories.delete(directory);
        for (ExampleWorker language : EnumSet.copyOf(languages)) {
            language.install(project.benchmarks().resolve("../node"), directory);
        }
    }

    void scaleTo(int count) throws IOException, InterruptedException {
        while (running.size() < count) {
            running.add(launch());
        }
        while (running.size() > count) {
            stopping.add(running.removeFirst());
            stopping.getLast().process.sendTerm();
        }
        await(
                count + " workers",
                () -> stopping.isEmpty() && running.stream().allMatch(Pod::isReady));
    }

    /** Replaces all workers, a quarter at a time. */
    void redeploy() throws IOException, InterruptedException {
        int count = running.size();
        int surge = Math.ceilDiv(count, 4);
        for (int replaced = 0; replaced < count; replaced += surge) {
            scaleTo(count + surge);
            scaleTo(count);
        }
    }

    void awaitFinished(int jobs) throws IOException, InterruptedException {
        await(jobs + " finished jobs", () -> finished() >= jobs);
    }

    /** Restarts crashed workers meanwhile. Fails if no further job is finished for a minute. */
    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long progress = System.nanoTime();
        while (!condition.getAsBoolean()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            int before = finished();
            poll();
            if (finished() > before) {
                progress = System.nanoTime();
            } else if (System.nanoTime() - progress > STALL.toNanos()) {
                throw new HarnessException(
                        "stalled after %d jobs and %d crashes, waiting for %s; see the logs in %s and of %s"
                                .formatted(before, crashes, what, directory, nodes));
            }
        }
    }

    /** The number of distinct jobs. */
    int finished() {
        return finished.cardinality();
    }

    /** The jobs that were started more than once. */
    IntStream repeated() {
        return restarted.stream();
    }

    int crashes() {
        return crashes;
    }

    private void poll() throws IOException {
        for (Pod pod : all()) {
            boolean exited = !pod.process.isAlive();
            count(pod.newOutput());
            if (exited) {
                pod.close();
                if (!stopping.remove(pod)) {
                    crashes++;
                    running.set(running.indexOf(pod), launch());
                }
            }
        }
    }

    private void count(String output) {
        Matcher event = EVENT.matcher(output);
        while (event.find()) {
            int job = Integer.parseInt(event.group(2));
            if (event.group(1).equals("finished")) {
                finished.set(job);
            } else {
                restarted.set(job, started.get(job));
                started.set(job);
            }
        }
    }

    private Pod launch() throws IOException {
        List<ClusterNode> alive = nodes.nodes().stream().filter(ClusterNode::isAlive).toList();
        if (alive.isEmpty()) {
            throw new HarnessException("no node is running; see the logs of " + nodes);
        }
        int number = launches++;
        Path log = directory.resolve(number + ".log");
        ExampleWorker language = languages.get(number % languages.size());
        return new Pod(
                language.start(directory, alive.get(number % alive.size()).mqtt(), log), log);
    }

    private List<Pod> all() {
        return Stream.concat(running.stream(), stopping.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        all().forEach(pod -> pod.process.sendKill());
        for (Pod pod : all()) {
            pod.close();
        }
    }
}
