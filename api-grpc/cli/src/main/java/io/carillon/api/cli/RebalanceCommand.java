package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Output;
import io.carillon.api.cli.output.Progress;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.RebalanceProgress;
import io.carillon.api.v1.RebalanceRequest;
import io.carillon.api.v1.RebalanceServiceGrpc;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "rebalance",
        description = {
            "Evens out client connections over the ready nodes.",
            "Disconnects clients of the fullest nodes, each at most once; the load balancer decides where they reconnect. Their wills are published. Ctrl-C stops it."
        })
final class RebalanceCommand implements Runnable {
    @ParentCommand ClusterCommand cluster;

    @Option(
            names = {"--pace", "--rate"},
            paramLabel = "N",
            defaultValue = "100",
            description = "Clients to disconnect per second, in the whole cluster (default: 100).")
    int clientsPerSecond;

    @Option(
            names = "--tolerance",
            paramLabel = "PERCENT",
            defaultValue = "10",
            description = "How far a node may differ from the mean (default: 10).")
    int tolerancePercent;

    @Option(names = "--dry-run", description = "Only show how many clients would have to move.")
    boolean dryRun;

    @Override
    public void run() {
        if (clientsPerSecond < 1 || tolerancePercent < 1) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS, "--pace and --tolerance must be at least 1");
        }
        RebalanceRequest request =
                RebalanceRequest.newBuilder()
                        .setClientsPerSecond(clientsPerSecond)
                        .setTolerancePercent(tolerancePercent)
                        .setDryRun(dryRun)
                        .build();
        Iterator<RebalanceProgress> all =
                RebalanceServiceGrpc.newBlockingStub(cluster.ctl.calls()).rebalance(request);
        Output out = cluster.ctl.out();
        RebalanceProgress last = RebalanceProgress.getDefaultInstance();
        try (Progress progress = new Progress(out)) {
            while (all.hasNext()) {
                last = all.next();
                if (out.isForPeople()) {
                    progress.left(
                            last.getExcess(),
                            last.getDisconnected()
                                    + " clients disconnected, "
                                    + last.getExcess()
                                    + " left to move");
                }
            }
        }
        Table table = new Table("!NODE", ">CONNECTIONS");
        last.getNodesList().forEach(node -> table.row(node.getNode(), node.getConnections()));
        out.show(last, table);
    }
}
