package io.carillon.cluster.ownership;

import io.carillon.cluster.Voter;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The voters of each shard.
 *
 * @param voters by shard number, each list sorted by name
 */
public record ShardMap(List<List<Voter>> voters) {

    public static final int VOTERS_MAX = 5;

    public ShardMap {
        voters = voters.stream().map(List::copyOf).toList();
    }

    /**
     * The initial placement. It depends only on its arguments, and not on the order of the nodes.
     * Each shard gets its best-ranked nodes, in different zones where possible. Replicas then move
     * until the loads are even; without zones they differ by at most one.
     *
     * @param replicas the replication factor; see {@link #voterCount}
     * @throws IllegalArgumentException if there are no nodes, or if one occurs twice
     */
    public static ShardMap place(int shards, int replicas, Collection<NodePlacement> homes) {
        if (homes.isEmpty()
                || homes.stream().map(NodePlacement::node).distinct().count() < homes.size()) {
            throw new IllegalArgumentException("shards need homes on different nodes: " + homes);
        }
        int count = voterCount(homes.size(), replicas);
        PlacementPlan plan = new PlacementPlan(shards, homes);
        for (int shard = 0; shard < shards; shard++) {
            while (plan.size(shard) < count) {
                NodePlacement placement = plan.keenest(shard);
                if (placement == null) {
                    throw new IllegalStateException("fewer homes than voters: " + homes);
                }
                plan.assign(shard, placement);
            }
        }
        // Each effective step brings two loads closer, so this bound is never reached.
        for (int step = 0; step < 2 * shards * count; step++) {
            if (plan.even(shard -> true) == null) {
                break;
            }
        }
        return new ShardMap(IntStream.range(0, shards).mapToObj(plan::voters).toList());
    }

    /**
     * How many voters a shard has: the replication factor, if there are enough nodes. It is never
     * four, which costs a replica without tolerating a second failure.
     *
     * @param nodes at least 1
     * @param replicas at least 1
     */
    public static int voterCount(int nodes, int replicas) {
        int count = Math.min(Math.min(nodes, replicas), VOTERS_MAX);
        return count == 4 ? 3 : count;
    }

    public int shards() {
        return voters.size();
    }
}
