package io.carillon.apps;

import io.carillon.apps.run.Scenario;
import io.carillon.apps.scenario.Scenarios;
import io.carillon.bench.cli.CommandLines;
import io.carillon.bench.report.Machine;
import io.carillon.compare.MarkdownTable;
import io.carillon.compare.Project;
import io.carillon.nodes.WorkFolder;
import io.carillon.release.Version;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program {@code apps}. */
@Command(
        name = "apps",
        description =
                "Runs patterns of real MQTT applications against brokers. Exits with 1 if one fails on this build or on a running broker.",
        sortOptions = false,
        exitCodeOnExecutionException = 2)
public final class AppsMain implements Callable<Integer> {
    @Option(
            names = "--brokers",
            paramLabel = "BROKER",
            split = ",",
            description = {
                "the columns (default: mosquitto,last:one,one,three,faults)",
                "one, three, faults: this build",
                "last:one, COMMIT:three and so on: a release",
                "NAME=HOST:PORT[+HOST:PORT...]: a running broker"
            })
    private List<String> brokers = List.of("mosquitto", "last:one", "one", "three", "faults");

    @Option(
            names = "--scenarios",
            paramLabel = "PREFIX",
            split = ",",
            description = "names or their prefixes (default: all)")
    private List<String> prefixes = List.of("");

    @Option(names = "--list", description = "prints the scenarios and their limits")
    private boolean list;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "per scenario (default: ${DEFAULT-VALUE})")
    private double seconds = 1;

    @Option(
            names = "--warmup",
            paramLabel = "S",
            description = "per scenario, in a first pass (default: none)")
    private double warmupSeconds;

    @Option(names = "--untimed", description = "ignores throughput and delay, for a busy machine")
    private boolean untimed;

    @Option(
            names = "--work",
            paramLabel = "DIR",
            description = "for data and logs (default: target/apps)")
    private @Nullable Path work;

    @Option(
            names = "--results",
            paramLabel = "FILE",
            description = "also writes the table to this file")
    private @Nullable Path results;

    private final String arguments;

    private AppsMain(String[] words) {
        arguments = String.join(" ", words);
    }

    public static void main(String[] words) {
        System.exit(CommandLines.create(new AppsMain(words)).execute(words));
    }

    @Override
    public Integer call() throws IOException {
        List<Scenario> scenarios = Scenarios.select(prefixes);
        if (list) {
            System.out.print(describe(scenarios));
            return 0;
        }
        List<Column> columns = brokers.stream().map(Column::parse).distinct().toList();
        Project project =
                Project.of(Path.of(System.getProperty("carillon.benchmarks", "benchmarks")));
        Path directory =
                work == null ? project.benchmarks().resolve("target/apps") : work.toAbsolutePath();
        Suite suite =
                new Suite(
                        project,
                        directory,
                        scenarios,
                        duration(warmupSeconds),
                        duration(seconds),
                        !untimed);
        SuiteTable table = new SuiteTable(scenarios);
        try (var _ = WorkFolder.lock(directory)) {
            for (Column column : columns) {
                System.err.println(column.title());
                table.add(column, suite.run(column));
            }
        }
        String page = heading() + table.text();
        System.out.print(page);
        if (results != null) {
            Files.writeString(results, page);
        }
        return table.passed() ? 0 : 1;
    }

    private static Duration duration(double seconds) {
        if (seconds < 0 || !Double.isFinite(seconds)) {
            throw new HarnessException("--seconds and --warmup must be 0 or more");
        }
        return Duration.ofMillis((long) (seconds * 1_000));
    }

    private String heading() {
        Machine machine = Machine.here();
        return """
                # Application suite
                `%s`

                Carillon %s on %d cores of %s, shared with the clients.
                Cells show deliveries per second and the 99th percentile of the delay.

                """
                .formatted(
                        ("benchmarks/apps " + arguments).strip(),
                        Version.WITH_COMMIT,
                        machine.cores(),
                        machine.processor());
    }

    private static String describe(List<Scenario> scenarios) {
        MarkdownTable table = new MarkdownTable(2, "Scenario", "Pattern", "Throughput", "Delay");
        scenarios.forEach(
                each ->
                        table.row(
                                List.of(
                                        each.name(),
                                        each.description(),
                                        each.minRate() + "/s",
                                        each.maxDelayMillis() + " ms")));
        return table.text();
    }
}
