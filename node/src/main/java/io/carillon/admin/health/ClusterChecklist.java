package io.carillon.admin.health;

import static io.carillon.api.problem.Findings.advice;
import static io.carillon.api.problem.Findings.warning;

import io.carillon.api.problem.Findings;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.Finding;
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
                    Findings.of(
                            // A cluster that lacks configured replicas has a problem instead.
                            cluster.getName().isEmpty()
                                    ? Finding.Severity.WARNING
                                    : Finding.Severity.ADVICE,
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
        found.addAll(ShardChecklist.check(cluster, shards));
        if (!cluster.hasLastBackup()) {
            found.add(
                    warning(
                            "NoBackup",
                            "No reachable node has served a cluster backup.",
                            "Schedule carillonctl cluster backup; see docs/backup.md."));
        }
        return found;
    }
}
