package io.carillon.admin.health;

import static io.carillon.api.server.Findings.advice;
import static io.carillon.api.server.Findings.warning;

import io.carillon.api.server.Findings;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.Finding;
import io.carillon.api.v1.Node;
import io.carillon.api.v1.Shard;
import java.util.ArrayList;
import java.util.List;

/** Checks the cluster as a whole against the production checklist. */
final class ClusterChecklist {
    private static final int REDUNDANT = 3;

    private ClusterChecklist() {}

    static List<Finding> check(Cluster cluster, List<Shard> shards) {
        List<Finding> found = new ArrayList<>();
        if (cluster.getSize() < REDUNDANT || cluster.getReplicas() < REDUNDANT) {
            found.add(
                    warning(
                            "NoRedundancy",
                            "The failure of one node causes an outage.",
                            "Run at least three nodes with cluster.replicas 3; see docs/cluster.md."));
        } else if (cluster.getZonesCount() < 2) {
            found.add(
                    advice(
                            "OneZone",
                            "The nodes are not known to be in different zones.",
                            "Spread them over three zones or hosts, and set cluster.zone."));
        }
        long degraded =
                shards.stream()
                        .filter(
                                shard ->
                                        shard.getReplicasList().stream()
                                                        .filter(
                                                                each ->
                                                                        each.getInSync()
                                                                                && each
                                                                                        .getReachable())
                                                        .count()
                                                < cluster.getReplicas())
                        .count();
        if (degraded > 0 && cluster.getHasMajority()) {
            found.add(
                    warning(
                            "UnderReplicated",
                            "Under-replicated shards: " + degraded + ".",
                            "Start all nodes, and wait for carillonctl cluster sync before you stop one."));
        }
        if (cluster.getNodesList().stream()
                .anyMatch(node -> node.getMaxFeatureLevel() > cluster.getFeatureLevel())) {
            found.add(
                    advice(
                            "UpgradeNotFinalized",
                            "The upgrade is not finalized, so new features are off.",
                            "Upgrade all nodes, then run carillonctl cluster finalize."));
        }
        found.addAll(ShardChecklist.check(cluster, shards));
        if (!cluster.hasLastBackup()) {
            found.add(
                    warning(
                            "NoBackup",
                            "No reachable node has served a cluster backup.",
                            "Schedule carillonctl cluster backup; see docs/backup.md."));
        }
        for (Node node : cluster.getNodesList()) {
            found.addAll(Findings.on(node.getName(), check(node)));
        }
        return found;
    }

    private static List<Finding> check(Node node) {
        List<Finding> found = new ArrayList<>();
        if (node.getState() == Node.State.DRAINED) {
            found.add(
                    advice(
                            "Drained",
                            "The node is drained and serves no clients.",
                            "After the maintenance, run carillonctl node resume."));
        }
        for (String text : node.getWarningsList()) {
            found.add(
                    warning(
                            "NodeDegraded",
                            text,
                            "See the node's log and docs/troubleshooting.md."));
        }
        if (node.getSelf()) {
            for (String text : node.getDifferingSettingsList()) {
                found.add(warning("ConfigMismatch", text, "Use the same value on all nodes."));
            }
        }
        return found;
    }
}
