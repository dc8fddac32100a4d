package io.carillon.cluster.ownership;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The shards of which this node cannot reach a majority of the replicas.
 *
 * @param missing the nodes that hold their unreachable replicas, as far as they are known
 */
public record ShardQuorums(List<Integer> lost, List<NodeId> missing) {
    /** A shard that no reachable node has announced counts as lost. */
    public static ShardQuorums of(int shards, List<Ownership> known, Set<Voter> reachable) {
        Set<Integer> lost =
                IntStream.range(0, shards).boxed().collect(Collectors.toCollection(TreeSet::new));
        Set<NodeId> missing = new TreeSet<>();
        for (Ownership shard : known) {
            List<NodeId> down =
                    shard.voters().stream()
                            .filter(voter -> !reachable.contains(voter))
                            .map(Voter::node)
                            .toList();
            if (2 * down.size() < shard.voters().size()) {
                lost.remove(shard.shard().number());
            } else {
                missing.addAll(down);
            }
        }
        return new ShardQuorums(List.copyOf(lost), List.copyOf(missing));
    }

    /** What is unavailable, and the next step. */
    public Optional<String> problem() {
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ("shards without quorum: %s; start %s with their data (on Kubernetes, restore the previous"
                                + " replica count), or see docs/disaster-recovery.md if that data is lost")
                        .formatted(
                                lost,
                                missing.isEmpty() ? "the missing nodes" : "nodes " + missing));
    }
}
