package io.carillon.fleetday;

import io.carillon.fleetday.tunnel.Tunnel;
import io.carillon.fleetday.tunnel.TunnelDistribution;
import io.carillon.testing.Commands;
import io.carillon.testing.Launcher;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Leftovers;
import io.carillon.testing.cluster.Loopback;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Node processes that accept tunnels, and keep their data from one run to the next. */
final class FleetNodes extends Cluster {
    static final int CONSOLE_PORT = 8480;

    private static final int COMMAND_SECONDS = 3_600;

    private final Path directory;

    FleetNodes(Path program, Path directory, int count, String javaOptions, List<String> settings) {
        super(
                "fleet-day",
                (name, host, membership) -> {
                    List<String> all = new ArrayList<>(count > 1 ? membership : List.of());
                    all.add("listeners.virtual.type=mqtt");
                    all.add("listeners.virtual.bind=" + ClusterNode.HOST + ":" + Tunnel.PORT);
                    all.add("admin.http.enabled=true");
                    all.add("admin.http.bind=" + ClusterNode.HOST + ":" + CONSOLE_PORT);
                    all.addAll(settings);
                    Path own = directory.resolve(name);
                    String options =
                            String.join(
                                    " ",
                                    TunnelDistribution.JAVA_OPTION,
                                    Leftovers.ownerTag(),
                                    javaOptions);
                    Launcher launcher = new Launcher(program, own.resolve("output.log"), options);
                    return new ClusterNode(
                            name, host, own.resolve("data"), all, launcher, null, null);
                });
        this.directory = directory;
        grow(Loopback.hosts(count));
    }

    Path directory() {
        return directory;
    }

    /** Runs {@code carillonctl} in the work directory. */
    String carillonctl(ClusterNode node, String arguments) {
        List<String> command = new ArrayList<>();
        command.add(node.program().toAbsolutePath().resolveSibling("carillonctl").toString());
        command.add("--address=" + node.adminAddress());
        command.add("--token-file=" + node.dataDir().resolve("admin.token"));
        command.add("--timeout=" + COMMAND_SECONDS);
        command.addAll(List.of(arguments.split(" ")));
        return Commands.runIn(directory, COMMAND_SECONDS, command);
    }

    /** Waits until all replicas are in sync, as the manual tells an operator to. */
    void sync() {
        if (size() > 1) {
            carillonctl(node(0), "cluster sync");
        }
    }
}
