package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether the cluster, as it is now, keeps all its quorums if any one zone fails.
 *
 * @param zones of the reachable nodes, sorted
 * @param risks why it does not, each with the next step
 */
public record ZoneTolerance(List<String> zones, List<String> risks) {
    private static final int ZONES_MIN = 3;

    /**
     * Nodes that are down and replicas that are not in sync count as lost already.
     *
     * @param size the nodes that count for the node quorum, reachable or not
     */
    public static ZoneTolerance of(
            int size, List<NodePlacement> reachable, int shards, List<Ownership> known) {
        List<String> zones =
                reachable.stream()
                        .map(NodePlacement::zone)
                        .filter(zone -> !zone.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        List<NodeId> unknown =
                reachable.stream()
                        .filter(node -> node.zone().isEmpty())
                        .map(NodePlacement::node)
                        .sorted()
                        .toList();
        if (zones.isEmpty()) {
            return new ZoneTolerance(zones, List.of("no node has a zone; set cluster.zone"));
        }
        if (!unknown.isEmpty()) {
            return new ZoneTolerance(
                    zones, List.of("nodes " + unknown + " have no zone; set cluster.zone"));
        }
        List<String> risks = new ArrayList<>();
        for (String zone : zones) {
            List<NodePlacement> rest =
                    reachable.stream().filter(node -> !node.zone().equals(zone)).toList();
            boolean nodeQuorum = 2 * rest.size() > size;
            long lost = shards - known.stream().filter(shard -> hasQuorum(shard, rest)).count();
            if (!nodeQuorum || lost > 0) {
                String effect =
                        nodeQuorum
                                ? "%d of %d shards without quorum".formatted(lost, shards)
                                : "%d of %d nodes, which is no quorum".formatted(rest.size(), size);
                risks.add(
                        "losing zone %s leaves %s; %s"
                                .formatted(
                                        zone,
                                        effect,
                                        remedy(
                                                size - reachable.size(),
                                                zones.size(),
                                                nodeQuorum,
                                                known)));
            }
        }
        return new ZoneTolerance(zones, List.copyOf(risks));
    }

    public boolean survivesZoneLoss() {
        return risks.isEmpty();
    }

    private static boolean hasQuorum(Ownership shard, List<NodePlacement> nodes) {
        long inSync =
                nodes.stream()
                        .filter(each -> shard.voters().contains(each.voter()))
                        .filter(
                                each ->
                                        shard.isLedBy(each.node())
                                                || shard.inSync().contains(each.node()))
                        .count();
        return 2 * inSync > shard.voters().size();
    }

    private static String remedy(int down, int zones, boolean nodeQuorum, List<Ownership> shards) {
        if (down > 0) {
            return "start or remove the nodes that are down";
        }
        if (zones < ZONES_MIN) {
            return "run nodes in at least three zones";
        }
        if (!nodeQuorum) {
            return "add nodes to the other zones";
        }
        return shards.stream().anyMatch(shard -> shard.voters().size() < ZONES_MIN)
                ? "each shard needs three replicas: check cluster.replicas"
                : "wait until replicas have moved and are in sync";
    }
}
