package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The cluster's availability as one node sees it. A node that has exited stays a member until the
 * failure detector notices, which takes seconds if its address vanishes with it, as a pod's does.
 *
 * @param size the nodes that count for the node quorum
 * @param stopping the members that have announced their shutdown
 * @param linkFailures the peers that cannot be connected to, with the cause
 */
public record ClusterHealth(
        int size,
        List<NodePlacement> members,
        Set<NodeId> stopping,
        Map<NodeId, String> linkFailures,
        int shards,
        List<Ownership> known) {

    public ShardQuorums quorums() {
        return ShardQuorums.of(
                shards,
                known,
                running().stream().map(NodePlacement::voter).collect(Collectors.toSet()));
    }

    public ZoneTolerance zones() {
        return ZoneTolerance.of(size, running(), shards, known);
    }

    /** What is unavailable, and the next step; empty if the whole cluster serves. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        quorums().problem().ifPresent(problems::add);
        if (problems.isEmpty() && 2 * members.size() <= size) {
            problems.add(
                    "no quorum: %d of %d nodes are reachable; start the missing nodes"
                            .formatted(members.size(), size));
        }
        boolean hasQuorums = problems.isEmpty();
        for (NodePlacement member : running()) {
            NodeId node = member.node();
            String cause = linkFailures.get(node);
            if (cause == null) {
                continue;
            }
            String failure = "cannot connect to node " + node + ": " + cause;
            if (cause.contains("TLS")) {
                problems.add(
                        failure + "; check that cluster.tls of each node trusts the other's CA");
            } else if (!hasQuorums || known.stream().anyMatch(shard -> shard.isHeldBy(node))) {
                problems.add(
                        failure + "; if that node is running, check the network and cluster.tls");
            }
        }
        return problems;
    }

    private List<NodePlacement> running() {
        return members.stream()
                .filter(
                        each ->
                                !stopping.contains(each.node())
                                        || !linkFailures.containsKey(each.node()))
                .toList();
    }
}
