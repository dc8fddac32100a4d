package io.carillon.check.failover;

import io.carillon.check.fleet.FleetSize;
import io.carillon.nodes.Nodes;
import io.carillon.nodes.Nodes.NodeSpec;
import io.carillon.testing.Commands;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The offline devices of a fleet, enrolled once on a standalone node and copied for each run. */
record FleetData(Path directory, FleetSize size) {
    private static final int SYNC_SECONDS = 900;

    private Path stored() {
        return directory.resolve(size.devices() + "-" + size.connected());
    }

    void fillIfMissing(NodeSpec spec) throws IOException, InterruptedException {
        if (Files.exists(stored())) {
            return;
        }
        Path partial =
                Files.createDirectories(directory).resolve(stored().getFileName() + ".partial");
        try (Nodes alone = Nodes.withDefaultLimits(spec, Loopback.hosts(1));
                FailoverRun run = new FailoverRun(alone, size, 0, 0, false)) {
            alone.start();
            run.enrollOffline();
            alone.node(0).terminate();
            alone.node(0).copyData(partial);
        }
        Files.move(partial, stored());
    }

    /** Starts a new cluster whose first node has the data, and waits for all replicas. */
    void start(Nodes nodes, Path program) throws IOException {
        ClusterNode first = nodes.node(0);
        Files.createDirectories(first.dataDir());
        Commands.run("cp", "--archive", stored() + "/.", first.dataDir().toString());
        nodes.start();
        Commands.runIn(
                directory,
                SYNC_SECONDS,
                List.of(
                        program.toAbsolutePath().resolveSibling("carillonctl").toString(),
                        "--address=" + first.adminAddress(),
                        "--timeout=" + SYNC_SECONDS,
                        "cluster",
                        "sync"));
    }
}
