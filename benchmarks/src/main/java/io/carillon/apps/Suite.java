package io.carillon.apps;

import io.carillon.apps.run.Conditions;
import io.carillon.apps.run.Result;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import io.carillon.compare.Project;
import io.carillon.nodes.Nodes;
import io.carillon.testing.Commands;
import io.carillon.testing.FreePorts;
import io.carillon.testing.HarnessException;
import io.carillon.testing.InstalledProgram;
import io.carillon.testing.ManagedProcess;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts a column's broker, and runs the scenarios on it.
 *
 * @param warmup per scenario, in a first pass whose timing is ignored
 * @param timed whether throughput and delay are judged
 */
record Suite(
        Project project,
        Path work,
        List<Scenario> scenarios,
        Duration warmup,
        Duration duration,
        boolean timed) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration UNTIMED_TIMEOUT = Duration.ofSeconds(15);
    private static final int BUILD_SECONDS = 1_200;

    Map<Scenario, Result> run(Column column) throws IOException {
        return switch (column) {
            case Column.Mosquitto _ -> onMosquitto();
            case Column.Carillon carillon -> onCarillon(carillon);
            case Column.External external -> {
                external.nodes().forEach(Suite::requireListening);
                yield inTurn(external.nodes());
            }
        };
    }

    private static void requireListening(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, (int) TIMEOUT.toMillis());
        } catch (IOException e) {
            throw new HarnessException("cannot connect to " + address + ": " + e.getMessage(), e);
        }
    }

    private Map<Scenario, Result> onMosquitto() throws IOException {
        Path program =
                InstalledProgram.search("mosquitto")
                        .orElseThrow(
                                () ->
                                        new HarnessException(
                                                "mosquitto is not installed; install it, or omit it from --brokers"));
        int port = FreePorts.next();
        Path configuration =
                Files.write(
                        work.resolve("mosquitto.conf"),
                        List.of(
                                "listener " + port + " 127.0.0.1",
                                "allow_anonymous true",
                                "set_tcp_nodelay true"));
        ProcessBuilder command =
                new ProcessBuilder(program.toString(), "-c", configuration.toString());
        try (ManagedProcess process =
                new ManagedProcess("Mosquitto", command, work.resolve("mosquitto.log"))) {
            process.awaitListening(port);
            return inTurn(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        }
    }

    private Map<Scenario, Result> onCarillon(Column.Carillon column) {
        Path program = column.commit().map(this::released).orElse(project.carillon());
        Path directory = work.resolve(column.title().replaceAll("\\W+", "-"));
        var spec = new Nodes.NodeSpec(program, directory, false, false, List.of());
        try (Nodes nodes = Nodes.withDefaultLimits(spec, Loopback.hosts(column.topology().nodes))) {
            nodes.start();
            if (nodes.size() > 1) {
                nodes.awaitCalm();
            }
            return column.topology() == Column.Topology.FAULTS
                    ? new FaultRun(nodes).run(scenarios)
                    : inTurn(nodes.nodes().stream().map(ClusterNode::mqtt).toList());
        }
    }

    private Path released(String commit) {
        String last =
                Commands.runIn(
                                project.benchmarks(),
                                BUILD_SECONDS,
                                List.of("../.ci/released", commit))
                        .lines()
                        .toList()
                        .getLast();
        return Path.of(last.substring(last.indexOf('/')), "bin/carillon");
    }

    private Map<Scenario, Result> inTurn(List<InetSocketAddress> nodes) {
        Duration timeout = timed ? TIMEOUT : UNTIMED_TIMEOUT;
        Map<Scenario, Result> results = new LinkedHashMap<>();
        if (warmup.isPositive()) {
            scenarios.forEach(
                    scenario ->
                            results.put(
                                    scenario,
                                    Run.execute(
                                            scenario,
                                            new Conditions(nodes, warmup, timeout, null))));
        }
        for (Scenario scenario : scenarios) {
            Result result = results.get(scenario);
            // A violation during the warm-up counts.
            if (result == null || result.passed()) {
                result = Run.execute(scenario, new Conditions(nodes, duration, timeout, null));
            }
            results.put(scenario, timed ? result.judgeTiming(scenario) : result);
            System.err.println(
                    "  "
                            + scenario.name()
                            + result.violation().map(each -> ": " + each.getMessage()).orElse(""));
        }
        return results;
    }
}
