package io.carillon.scalebench;

import io.carillon.bench.cli.CommandLines;
import io.carillon.bench.report.Machine;
import io.carillon.cluster.membership.HostPort;
import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.release.Version;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The program {@code scale}. */
@Command(
        name = "scale",
        description = "Shows how a cluster spreads its work over nodes and threads.",
        sortOptions = false,
        showDefaultValues = true,
        exitCodeOnExecutionException = 2)
public final class ScaleMain implements Callable<Integer> {
    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            description = "sizes of the clusters to start on this machine")
    private List<Integer> sizes = List.of(3, 6, 9);

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a setting of those nodes")
    private List<String> settings = List.of();

    @Option(
            names = "--resize",
            description = "instead, grows the smallest of them to the largest and back, under load")
    private boolean resize;

    @Option(
            names = "--brokers",
            paramLabel = "HOST[:PORT]",
            split = ",",
            description = "instead, uses all these nodes of an existing cluster")
    private List<String> brokers = List.of();

    @Option(
            names = "--metrics",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "their metrics, if not on port 9464")
    private List<String> metrics = List.of();

    @Option(
            names = "--ctl",
            paramLabel = "OPTION",
            description = "an option with which carillonctl reaches them, such as --context=NAME")
    private List<String> ctlOptions = List.of();

    @Option(
            names = "--only",
            paramLabel = "WORKLOAD",
            split = ",",
            description = "some of the workloads")
    private List<Workload> workloads = List.of(Workload.values());

    @Mixin private LoadOptions load = new LoadOptions();

    public static void main(String[] words) {
        System.exit(CommandLines.create(new ScaleMain()).execute(words));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        Project project =
                Project.of(Path.of(System.getProperty("carillon.benchmarks", "benchmarks")));
        Path carillonctl = project.carillon().resolveSibling("carillonctl");
        Machine machine = Machine.here();
        System.out.printf(
                "Carillon %s; this machine has %d cores of %s.%n%n",
                Version.WITH_COMMIT, machine.cores(), machine.processor());
        if (resize) {
            try (Nodes nodes = create(project, Collections.min(sizes))) {
                start(nodes);
                new Resize(nodes, load, System.out::println).run(Collections.max(sizes));
            }
            return 0;
        }
        ScaleTable table = new ScaleTable();
        try {
            if (brokers.isEmpty()) {
                for (int size : sizes) {
                    try (Nodes nodes = create(project, size)) {
                        start(nodes);
                        new ScaleRun(Target.of(nodes, carillonctl), load, table).measure(workloads);
                    }
                }
            } else {
                new ScaleRun(existing(carillonctl), load, table).measure(workloads);
            }
        } finally {
            System.out.print(table.text());
        }
        return 0;
    }

    private void validate() {
        require(
                load.isValid() && Collections.min(sizes) > 0,
                "all counts, rates and times must be positive");
        require(!resize || brokers.isEmpty(), "--resize starts its own nodes; leave out --brokers");
        require(
                !resize
                        || (Collections.min(sizes) > 1
                                && Collections.max(sizes) > Collections.min(sizes)),
                "--resize needs two sizes above 1, such as --nodes 3,9");
        require(
                metrics.isEmpty() || metrics.size() == brokers.size(),
                "--metrics needs one address for each of --brokers");
        require(
                brokers.isEmpty()
                        || !ctlOptions.isEmpty()
                        || Collections.disjoint(
                                workloads, List.of(Workload.QUEUE, Workload.SINK, Workload.STREAM)),
                "queue, sink and stream need the admin API; add --ctl=--context=NAME, or choose others with --only");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new HarnessException(message);
        }
    }

    private Nodes create(Project project, int size) {
        return Nodes.of(project, size, settings.toArray(String[]::new));
    }

    private static void start(Nodes nodes) {
        nodes.nodes().forEach(ClusterNode::launch);
        nodes.nodes().forEach(ClusterNode::awaitReady);
        Resize.awaitBalance(nodes);
    }

    private Target existing(Path carillonctl) {
        List<HostPort> hosts = brokers.stream().map(ScaleMain::parse).toList();
        return new Target(
                hosts.stream()
                        .map(each -> new InetSocketAddress(each.host(), each.port()))
                        .toList(),
                metrics.isEmpty()
                        ? hosts.stream()
                                .map(each -> new HostPort(each.host(), 9_464).toString())
                                .toList()
                        : metrics,
                List.of(),
                Stream.concat(Stream.of(carillonctl.toString()), ctlOptions.stream()).toList());
    }

    private static HostPort parse(String broker) {
        try {
            return HostPort.parse(broker.contains(":") ? broker : broker + ":1883");
        } catch (IllegalArgumentException e) {
            throw new HarnessException("--brokers takes HOST[:PORT], not '" + broker + "'", e);
        }
    }
}
