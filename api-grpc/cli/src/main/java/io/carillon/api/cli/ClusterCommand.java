package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Output;
import io.carillon.api.cli.output.Progress;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AwaitSyncRequest;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.carillon.api.v1.GetClusterRequest;
import io.carillon.api.v1.Node;
import io.carillon.api.v1.SyncProgress;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** The cluster as a whole. */
@Command(name = "cluster", description = "Shows cluster health and replication progress.")
final class ClusterCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Shows the nodes and whether the cluster has quorum.")
    void status(@Mixin WatchOptions look) {
        look.run(
                ctl,
                () -> {
                    Cluster cluster = stub().getCluster(GetClusterRequest.getDefaultInstance());
                    Table head =
                            Table.details()
                                    .add("Cluster", cluster.getName())
                                    .add("Nodes", cluster.getSize() == 0 ? "" : cluster.getSize());
                    if (cluster.getSize() > 1) {
                        head.add(
                                "Quorum",
                                cluster.getHasMajority()
                                        ? Cell.good("available")
                                        : Cell.bad("lost: the cluster cannot serve clients"));
                    }
                    cluster.getNodesList().stream()
                            .filter(Node::getSelf)
                            .flatMap(node -> node.getDifferingSettingsList().stream())
                            .forEach(each -> head.add("Config mismatch", Cell.bad(each)));
                    ctl.out().show(cluster, head, NodeTables.list(cluster.getNodesList()));
                });
    }

    @Command(description = "Waits until all replicas are in sync and all nodes are ready.")
    void sync() {
        Iterator<SyncProgress> all = stub().awaitSync(AwaitSyncRequest.getDefaultInstance());
        Output out = ctl.out();
        try (Progress progress = new Progress(out)) {
            while (all.hasNext()) {
                SyncProgress now = all.next();
                if (out.isForPeople()) {
                    progress.done(now.getReplicasInSync(), now.getReplicas(), sentence(now));
                } else {
                    out.event(now, "");
                }
            }
        }
    }

    private static String sentence(SyncProgress now) {
        String waiting =
                now.getWaitingForCount() == 0
                        ? ""
                        : ", waiting for " + String.join(", ", now.getWaitingForList());
        return now.getReplicasInSync()
                + " of "
                + now.getReplicas()
                + " replicas in sync, "
                + now.getLagEntries()
                + " entries behind"
                + waiting;
    }

    private ClusterServiceBlockingStub stub() {
        return ClusterServiceGrpc.newBlockingStub(ctl.calls());
    }
}
