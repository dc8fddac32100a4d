package io.carillon.api.server;

import static io.carillon.api.server.Findings.critical;
import static io.carillon.api.server.Findings.warning;

import io.carillon.api.between.NodeDescription;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.Finding;
import io.carillon.api.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Merges the nodes' warnings, and adds those that only the whole cluster shows. */
final class ClusterWarnings {
    private static final Duration BACKUP_AGE_MAX = Duration.ofHours(26);
    private static final String START_NODE =
            "Start the node, or check the network. If it is permanently lost, run carillonctl node remove.";
    private static final Set<String> CAUSED_BY_LOST_QUORUM =
            Set.of(
                    "CarillonNodesMissing",
                    "CarillonNodeNotReady",
                    "CarillonShardsWithoutQuorum",
                    "CarillonShardWithoutLeader",
                    "CarillonCanaryFailing",
                    "CarillonMetadataStale",
                    "CarillonLoginsFailing",
                    "CarillonZoneLossRisk");

    private ClusterWarnings() {}

    static Cluster addTo(Cluster.Builder cluster, List<NodeDescription> nodes, Instant now) {
        List<Finding> found = new ArrayList<>();
        cluster.getNodesList()
                .forEach(node -> found.addAll(Findings.on(node.getName(), ofState(node))));
        if (cluster.getNodesCount() < cluster.getSize()) {
            found.add(
                    warning(
                            "CarillonNodesMissing",
                            "Only "
                                    + cluster.getNodesCount()
                                    + " of "
                                    + cluster.getSize()
                                    + " nodes are known.",
                            START_NODE));
        }
        nodes.forEach(
                node -> found.addAll(Findings.on(node.getNode().getName(), warningsOf(node))));
        if (cluster.getZonesCount() > 1 && !cluster.getSurvivesZoneLoss()) {
            found.add(
                    warning(
                            "CarillonZoneLossRisk",
                            "The loss of one zone can cause an outage.",
                            String.join("; ", cluster.getZoneRisksList())));
        }
        long backup =
                nodes.stream().mapToLong(NodeDescription::getLastBackupSeconds).max().orElse(0);
        if (backup > 0) {
            cluster.getLastBackupBuilder().setSeconds(backup);
            Instant time = Instant.ofEpochSecond(backup);
            if (time.plus(BACKUP_AGE_MAX).isBefore(now)) {
                found.add(
                        warning(
                                "CarillonBackupStale",
                                "The last backup that a reachable node served is from "
                                        + time
                                        + ".",
                                "Read the log of the backup job, then run carillonctl cluster backup."));
            }
        }
        if (cluster.getSize() > 1 && !cluster.getHasMajority()) {
            found.removeIf(each -> CAUSED_BY_LOST_QUORUM.contains(each.getId()));
            found.addFirst(
                    critical(
                            "CarillonNoMajority",
                            "No quorum: this node cannot reach a majority of the cluster and rejects connections.",
                            "Start the nodes that are down. If all are running, check the network between them."));
        }
        return cluster.addAllWarnings(Findings.merge(found)).build();
    }

    private static List<Finding> warningsOf(NodeDescription node) {
        List<Finding> found = new ArrayList<>(node.getWarningsList());
        if (node.getLeaderlessShards() > 0) {
            found.add(
                    critical(
                            "CarillonShardWithoutLeader",
                            "Shards without a leader: " + node.getLeaderlessShards() + ".",
                            "Find their replicas with carillonctl shard list, and check those nodes and their disks."));
        }
        return found;
    }

    private static List<Finding> ofState(Node node) {
        return switch (node.getState()) {
            case UNREACHABLE ->
                    List.of(critical("CarillonNodeDown", "The node does not respond.", START_NODE));
            case NOT_READY ->
                    List.of(
                            critical(
                                    "CarillonNodeNotReady",
                                    "The node serves no clients: "
                                            + String.join("; ", node.getNotReadyList()),
                                    "Unless it is starting or stopping, read its log."));
            case READY, DRAINED, RETIRING, STATE_UNSPECIFIED, UNRECOGNIZED -> List.of();
        };
    }
}
