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
@Command(name = "node", description = "Nodes: look at them, take them out and back in.")
final class NodeCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists the nodes. The one that answers has a *.")
    void list(@Mixin WatchOptions look) {
        look.run(
                ctl,
                () -> {
                    Cluster cluster = stub().getCluster(GetClusterRequest.getDefaultInstance());
                    ctl.out().show(cluster, NodeTables.list(cluster.getNodesList()));
                });
    }

    @Command(description = "Shows all about a node.")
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
                "Hands on what a node leads and sends its clients to others, so that it can be"
                        + " stopped without anybody waiting.",
                "It takes no new clients until it is resumed or started again."
            })
    void drain(
            @Parameters(paramLabel = "NODE") String name,
            @Option(
                            names = "--pace",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "How many clients are sent away in a second (1000).")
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
            out.note("Node " + name + " is drained. Back in: carillonctl node resume " + name);
        }
    }

    @Command(description = "Undoes a drain.")
    void resume(@Parameters(paramLabel = "NODE") String name) {
        ctl.out()
                .done(
                        stub().resumeNode(ResumeNodeRequest.newBuilder().setNode(name).build()),
                        "Node " + name + " takes clients again.");
    }

    @Command(
            description =
                    "Has a node give up its replicas for good, so that the cluster can be smaller.")
    void retire(
            @Parameters(paramLabel = "NODE") String name,
            @Option(names = "--undo", description = "Keep the node, if it has not left yet.")
                    boolean undo) {
        ctl.out()
                .done(
                        stub().retireNode(
                                        RetireNodeRequest.newBuilder()
                                                .setNode(name)
                                                .setUndo(undo)
                                                .build()),
                        undo
                                ? "Node " + name + " stays."
                                : "Node "
                                        + name
                                        + " gives up its replicas. It can be stopped when it holds"
                                        + " none: carillonctl node list --watch");
    }

    @Command(
            description =
                    "Tells the cluster that a node will never come back: what it had is copied anew"
                            + " from others.")
    void remove(
            @Parameters(paramLabel = "NODE") String name,
            @Option(names = "--yes", description = "Don't ask.") boolean yes) {
        ctl.confirm(yes, "Removing node " + name);
        ctl.out()
                .done(
                        stub().removeNode(RemoveNodeRequest.newBuilder().setNode(name).build()),
                        "Node "
                                + name
                                + " is removed. Wait for its replicas: carillonctl cluster sync");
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
                                                "there is no node " + name + "; there are " + names)
                                        .asRuntimeException());
    }

    private ClusterServiceBlockingStub stub() {
        return ClusterServiceGrpc.newBlockingStub(ctl.calls());
    }
}
