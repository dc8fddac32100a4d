package io.carillon.api.cli;

import io.carillon.api.cli.output.Output;
import io.carillon.api.cli.output.Progress;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.carillon.api.v1.DrainNodeRequest;
import io.carillon.api.v1.DrainProgress;
import io.carillon.api.v1.GetClusterRequest;
import io.carillon.api.v1.Node;
import io.carillon.api.v1.RemoveNodeRequest;
import io.carillon.api.v1.ResumeNodeRequest;
import io.carillon.api.v1.RetireNodeRequest;
import io.grpc.Status;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The nodes of the cluster. */
@Command(name = "node", description = "Inspects, drains and decommissions nodes.")
final class NodeCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists nodes; * marks the called node.")
    void list(@Mixin WatchOptions look) {
        look.run(
                ctl,
                () -> {
                    Cluster cluster = stub().getCluster(GetClusterRequest.getDefaultInstance());
                    ctl.out().show(cluster, NodeTables.list(cluster.getNodesList(), true));
                });
    }

    @Command(description = "Shows a node's details.")
    void show(@Mixin WatchOptions look, @Parameters(paramLabel = "NODE") String name) {
        look.run(
                ctl,
                () -> {
                    Node node = find(name);
                    ctl.out().show(node, NodeTables.one(node));
                });
    }

    @Command(
            description = {
                "Moves a node's shard leadership and clients to other nodes, so that it can stop without downtime.",
                "Its clients are disconnected, and their wills are published. The node rejects new connections until it is resumed or restarted."
            })
    void drain(
            @Parameters(paramLabel = "NODE") String name,
            @Option(
                            names = "--pace",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "Clients to disconnect per second (default: 1000).")
                    int clientsPerSecond) {
        DrainNodeRequest request =
                DrainNodeRequest.newBuilder()
                        .setNode(name)
                        .setClientsPerSecond(clientsPerSecond)
                        .build();
        Iterator<DrainProgress> all = stub().drainNode(request);
        Output out = ctl.out();
        try (Progress progress = new Progress(out)) {
            while (all.hasNext()) {
                DrainProgress now = all.next();
                if (out.isForPeople()) {
                    progress.left(
                            now.getShardsLeft() + now.getConnectionsLeft(),
                            now.getShardsLeft()
                                    + " shards and "
                                    + now.getConnectionsLeft()
                                    + " clients left");
                } else {
                    out.event(now, "");
                }
            }
        }
        if (out.isForPeople()) {
            out.note(
                    "Node "
                            + name
                            + " is drained: its clients were disconnected, and their wills are published. To undo: carillonctl node resume "
                            + name);
        }
    }

    @Command(description = "Undoes a drain.")
    void resume(@Parameters(paramLabel = "NODE") String name) {
        ctl.out()
                .done(
                        stub().resumeNode(ResumeNodeRequest.newBuilder().setNode(name).build()),
                        "Node " + name + " accepts clients again.");
    }

    @Command(
            aliases = "retire",
            description =
                    "Decommissions a node for scale-in by moving its replicas to other nodes.")
    void decommission(
            @Parameters(paramLabel = "NODE") String name,
            @Option(
                            names = "--undo",
                            description =
                                    "Cancel the decommissioning if the node has not left yet.")
                    boolean undo) {
        ctl.out()
                .done(
                        stub().retireNode(
                                        RetireNodeRequest.newBuilder()
                                                .setNode(name)
                                                .setUndo(undo)
                                                .build()),
                        undo
                                ? "Node " + name + " stays in the cluster."
                                : "Decommissioning node "
                                        + name
                                        + ". Stop it once it holds no replicas: carillonctl node list --watch");
    }

    @Command(
            description =
                    "Declares a node permanently lost, so that its replicas are rebuilt on other nodes.")
    void remove(
            @Parameters(paramLabel = "NODE") String name,
            @Option(names = "--yes", description = "Don't ask.") boolean yes) {
        ctl.confirm(yes, "Removing node " + name);
        ctl.out()
                .done(
                        stub().removeNode(RemoveNodeRequest.newBuilder().setNode(name).build()),
                        "Node "
                                + name
                                + " is removed. If it is to be replaced, start the new node now. Wait for its replicas to be rebuilt: carillonctl cluster sync");
    }

    private Node find(String name) {
        Cluster cluster = stub().getCluster(GetClusterRequest.getDefaultInstance());
        List<String> names = cluster.getNodesList().stream().map(Node::getName).toList();
        return cluster.getNodesList().stream()
                .filter(node -> node.getName().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                Status.NOT_FOUND
                                        .withDescription(
                                                "unknown node " + name + "; known nodes: " + names)
                                        .asRuntimeException());
    }

    private ClusterServiceBlockingStub stub() {
        return ClusterServiceGrpc.newBlockingStub(ctl.calls());
    }
}
