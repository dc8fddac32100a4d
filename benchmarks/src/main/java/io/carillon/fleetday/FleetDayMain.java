package io.carillon.fleetday;

import io.carillon.bench.cli.CommandLines;
import io.carillon.bench.report.Machine;
import io.carillon.bench.transport.TlsSettings;
import io.carillon.bench.transport.Transport;
import io.carillon.bench.transport.TransportException;
import io.carillon.bench.transport.TransportSettings;
import io.carillon.check.failover.SecuredSetup;
import io.carillon.compare.Project;
import io.carillon.fleetday.client.Fleet;
import io.carillon.fleetday.tunnel.TunnelDistribution;
import io.carillon.nodes.Footprint;
import io.carillon.nodes.WorkFolder;
import io.carillon.testing.Directories;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program {@code fleet-day}. It exits with 1 after a violation, and with 2 if a step fails. */
@Command(
        name = "fleet-day",
        description =
                "Takes a fleet of connected devices through a day, and checks every message and status.",
        sortOptions = false,
        showDefaultValues = true,
        exitCodeOnExecutionException = 2)
public final class FleetDayMain implements Callable<Integer> {
    /** The most sockets per process, since each may open about 20,000 files. */
    private static final int SOCKETS_MAX = 18_000;

    /** The heap per connection that the manual's sizing gives. */
    private static final long HEAP_BYTES_PER_DEVICE = 12_500;

    /** The pace at which the manual lets a stopping node disconnect its clients. */
    private static final int DEVICES_PER_SHUTDOWN_SECOND = 1_000;

    /** Above this many devices per node, the manual raises the failure timeout. */
    private static final int DEFAULT_TIMEOUT_DEVICES_MAX = 100_000;

    @Option(names = "--devices", paramLabel = "N", description = "the size of the fleet")
    private int devices = 100_000;

    @Option(names = "--nodes", paramLabel = "N", description = "1 is a standalone node")
    private int nodeCount = 3;

    @Option(
            names = "--steps",
            paramLabel = "STEP",
            split = ",",
            description = "what follows once all devices are connected")
    private List<Step> steps = List.of(Step.values());

    @Option(names = "--steady", paramLabel = "SECONDS", description = "the length of that step")
    private int steadySeconds = 600;

    @Option(
            names = "--connections",
            paramLabel = "KIND",
            description = "virtual, or real sockets with tcp or tls")
    private Connections connections = Connections.VIRTUAL;

    @Option(
            names = "--java-options",
            paramLabel = "OPTIONS",
            description = "for the nodes, such as -Xmx6g; by default the heap follows the fleet")
    private String javaOptions = "";

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a setting of the nodes")
    private List<String> settings = List.of();

    @Option(
            names = "--backoff",
            paramLabel = "SECONDS",
            description = "the longest delay before a device reconnects")
    private int backoffSeconds = 120;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            description = "a step fails after so long without progress, beyond that delay")
    private int patienceSeconds = 180;

    @Option(
            names = "--work",
            paramLabel = "DIRECTORY",
            description = "keeps the enrolled fleet, the logs and the plot for later runs")
    private @Nullable Path work;

    @Option(
            names = "--heap",
            description = "at the end, count a node's live heap; that pauses it for seconds")
    private boolean countHeap;

    public static void main(String[] words) {
        System.exit(
                CommandLines.create(new FleetDayMain())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .execute(words));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, TransportException {
        validate();
        Project project =
                Project.of(Path.of(System.getProperty("carillon.benchmarks", "benchmarks")));
        Path root =
                (work == null ? project.work().resolveSibling("fleet-day") : work).toAbsolutePath();
        Path directory = root.resolve(devices + "-on-" + nodeCount);
        try (WorkFolder _ = WorkFolder.lock(root)) {
            Enrolment enrolment = new Enrolment(directory);
            if (!enrolment.isComplete()) {
                Directories.delete(directory);
            }
            Path program = TunnelDistribution.create(project.carillon(), root.resolve("carillon"));
            try (FleetNodes nodes =
                    new FleetNodes(
                            program, directory, nodeCount, nodeOptions(), nodeSettings(root))) {
                nodes.start();
                if (!enrolment.isComplete()) {
                    System.out.printf(Locale.ROOT, "Creating %,d users.%n", devices);
                    enrolment.createUsers(nodes, devices);
                }
                return run(nodes, enrolment) ? 0 : 1;
            }
        }
    }

    private void validate() {
        if (devices < 1 || backoffSeconds < 1 || steadySeconds < 0) {
            throw new HarnessException("--devices, --backoff and --steady must be positive");
        }
        if (nodeCount < 1 || nodeCount == 2) {
            throw new HarnessException("--nodes must be 1, or at least 3 so that one may fail");
        }
        if (connections != Connections.VIRTUAL && devices > SOCKETS_MAX) {
            throw new HarnessException(
                    "real sockets allow at most "
                            + SOCKETS_MAX
                            + " devices; use virtual connections");
        }
    }

    /** A node's devices while another one is down. */
    private int devicesPerNodeMax() {
        return devices / Math.max(1, nodeCount - 1);
    }

    private String nodeOptions() {
        long mebibytes = 512 + (devicesPerNodeMax() * HEAP_BYTES_PER_DEVICE >> 20);
        return "-Xmx" + mebibytes + "m " + javaOptions;
    }

    private List<String> nodeSettings(Path root) throws InterruptedException {
        List<String> all = new ArrayList<>();
        all.add("mqtt.maxConnections=" + (devices + 1_000));
        if (nodeCount > 1) {
            int seconds = devicesPerNodeMax() / DEVICES_PER_SHUTDOWN_SECOND;
            all.add("node.shutdownTimeout=" + (30 + seconds) + "s");
            all.add("cluster.drainTimeout=" + (20 + seconds / 5) + "s");
            if (devicesPerNodeMax() > DEFAULT_TIMEOUT_DEVICES_MAX) {
                all.add("cluster.failureTimeout=10s");
            }
        }
        if (connections == Connections.TLS) {
            all.addAll(new SecuredSetup(root.resolve("tls")).createCertificates(false));
        }
        all.addAll(settings);
        return all;
    }

    /** Returns false after a violation. */
    private boolean run(FleetNodes nodes, Enrolment enrolment)
            throws IOException, InterruptedException, TransportException {
        boolean enrolled = enrolment.isComplete();
        try (Fleet fleet =
                        new Fleet(
                                devices,
                                enrolment.passwords(),
                                enrolled,
                                Duration.ofSeconds(backoffSeconds),
                                Duration.ofSeconds(patienceSeconds));
                Timeline timeline = new Timeline(nodes.nodes(), fleet)) {
            Day day =
                    new Day(
                            nodes,
                            fleet,
                            timeline,
                            loadBalancer(fleet),
                            devices,
                            Duration.ofSeconds(steadySeconds));
            DayReport report = new DayReport(title(), System.out);
            Operator operator = new Operator(nodes, day::healthyNode);
            try (operator) {
                report.progress(day.connect(enrolled ? "connect" : "enrol"));
                enrolment.complete();
                for (Step step : steps) {
                    report.progress(day.run(step));
                }
            } finally {
                report.summary(day.results(), operator.timings());
                Path plot = nodes.directory().resolve("day.svg");
                new DayPicture(timeline.since(0), day.results()).draw(title()).write(plot);
                System.out.println("The plot and the logs are in " + nodes.directory());
            }
            stop(nodes, fleet, report);
            return day.results().stream().allMatch(each -> each.counts().violations().isEmpty());
        }
    }

    /** Reports the heap and stops the nodes. Call last, since counting the heap pauses a node. */
    private void stop(FleetNodes nodes, Fleet fleet, DayReport report) throws InterruptedException {
        ClusterNode first = nodes.node(0);
        if (countHeap && Footprint.canReportHeap()) {
            report.heap(
                    first.name(),
                    (long) first.metricOrZero("carillon_connections"),
                    Footprint.heapBytes(first.pid()));
        }
        fleet.disconnect();
        nodes.stop(nodes.nodes());
    }

    private Consumer<ClusterNode> loadBalancer(Fleet fleet) throws TransportException {
        return switch (connections) {
            case VIRTUAL -> node -> fleet.addNode(node.name(), node.mqtt());
            case TCP ->
                    node -> fleet.addNode(node.name(), node.mqtt(), node.mqtt(), Transport.PLAIN);
            case TLS -> {
                // Verifying the certificate would take CPU from the nodes.
                TlsSettings tls =
                        new TlsSettings(
                                "TLSv1.3", List.of("X25519"), null, true, null, null, false);
                Transport transport = Transport.of(new TransportSettings(tls, null));
                yield node ->
                        fleet.addNode(
                                node.name(),
                                node.mqtt(),
                                new InetSocketAddress(node.host().address(), SecuredSetup.TLS_PORT),
                                transport);
            }
        };
    }

    private String title() {
        Machine machine = Machine.here();
        return String.format(
                Locale.ROOT,
                "%,d devices with %s connections on %s; %d cores of %s",
                devices,
                connections.name().toLowerCase(Locale.ROOT),
                nodeCount == 1 ? "one node" : nodeCount + " nodes",
                machine.cores(),
                machine.processor());
    }
}
