package io.carillon.userbench;

import io.carillon.bench.cli.CommandLines;
import io.carillon.bench.report.Machine;
import io.carillon.compare.Project;
import io.carillon.testing.Directories;
import io.carillon.testing.HarnessException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program {@code users}. */
@Command(
        name = "users",
        description =
                "Compares a node with 1,000 users to one with many, and generated secrets to anonymous logins.",
        exitCodeOnExecutionException = 2)
public final class UserBenchMain implements Callable<Integer> {
    private static final int FEW = 1_000;
    private static final int WARMUP_ROUNDS = 3;
    private static final int ROUNDS = 5;
    private static final int CONCURRENT_CLIENTS = 16;

    @Option(names = "--users", paramLabel = "N", description = "users of the larger node (1000000)")
    private int users = 1_000_000;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "total measuring time, after the import (96)")
    private int seconds = 96;

    public static void main(String[] arguments) {
        System.exit(CommandLines.create(new UserBenchMain()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (users < 1 || seconds < 1) {
            throw new HarnessException("--users and --seconds must be positive");
        }
        Project project =
                Project.of(Path.of(System.getProperty("carillon.benchmarks", "benchmarks")));
        Path work = Files.createTempDirectory(Files.createDirectories(project.work()), "users");
        try (UserNode small = new UserNode(project.carillon(), work.resolve("small"));
                UserNode large = new UserNode(project.carillon(), work.resolve("large"))) {
            Machine machine = Machine.here();
            System.out.printf(
                    "Standalone nodes and the load on %d cores of %s.%n",
                    machine.cores(), machine.processor());
            small.importUsers(FEW);
            long begin = System.nanoTime();
            large.importUsers(users);
            System.out.printf(
                    "Imported %,d users in %.1f s.%n%n", users, (System.nanoTime() - begin) / 1e9);
            measure(small, large);
        } finally {
            Directories.delete(work);
        }
        return 0;
    }

    private void measure(UserNode small, UserNode large) throws Exception {
        List<UserNode> nodes = List.of(small, large);
        List<Series> add =
                nodes.stream()
                        .map(node -> new Series(node.pid(), 1, node::addAndRemoveUser))
                        .toList();
        List<Series> secret =
                nodes.stream()
                        .map(
                                node ->
                                        new Series(
                                                node.pid(),
                                                CONCURRENT_CLIENTS,
                                                node::connectWithSecret))
                        .toList();
        List<Series> anonymous =
                nodes.stream()
                        .map(
                                node ->
                                        new Series(
                                                node.pid(),
                                                CONCURRENT_CLIENTS,
                                                _ -> node.connectAnonymously()))
                        .toList();
        List<Series> all = Stream.of(add, secret, anonymous).flatMap(List::stream).toList();
        long sliceNanos = TimeUnit.SECONDS.toNanos(seconds) / all.size() / (WARMUP_ROUNDS + ROUNDS);
        // Interleaved, so that a drift of the machine affects all series alike.
        for (int round = -WARMUP_ROUNDS; round < ROUNDS; round++) {
            for (Series each : all) {
                each.run(sliceNanos, round >= 0);
            }
        }
        System.out.printf(
                "| Median of %d rounds | %,d users | %,d users | Ratio |%n|---|--:|--:|--:|%n",
                ROUNDS, FEW, users);
        row("Add a user, latency (us)", i -> add.get(i).latencyMicros());
        row("CONNECT with a secret, latency (us)", i -> secret.get(i).latencyMicros());
        row("CONNECT with a secret, node CPU (us)", i -> secret.get(i).cpuMicros());
        row("Anonymous CONNECT, latency (us)", i -> anonymous.get(i).latencyMicros());
        row("Anonymous CONNECT, node CPU (us)", i -> anonymous.get(i).cpuMicros());
        row(
                "Secret / anonymous, latency",
                i -> secret.get(i).latencyMicros() / anonymous.get(i).latencyMicros());
        row(
                "Secret / anonymous, node CPU",
                i -> secret.get(i).cpuMicros() / anonymous.get(i).cpuMicros());
        row("Live heap at the end (MiB)", i -> nodes.get(i).liveHeapBytes() / 1_048_576.0);
    }

    private static void row(String label, IntToDoubleFunction byNode) {
        double small = byNode.applyAsDouble(0);
        double large = byNode.applyAsDouble(1);
        System.out.printf("| %s | %,.2f | %,.2f | %.2f |%n", label, small, large, large / small);
    }
}
