package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.NodePlacement;
import io.carillon.cluster.ownership.ShardMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The founding act of a cluster: who founds it, and the voters of all shards in generation 1. It is
 * in force once every founder has it on disk. The founders' disks are part of it, so no two
 * clusters have equal ones.
 *
 * @param founders in the order of their names
 */
public record BootstrapRecord(
        String cluster, int replicas, List<NodePlacement> founders, ShardMap map) {

    /** The generation whose voters a bootstrap record says. */
    public static final long GENERATION = 1;

    public BootstrapRecord {
        founders = List.copyOf(founders);
    }

    /**
     * Who of these nodes founds the cluster, by name, in whatever order they come; maybe too few.
     *
     * @param withData who comes before all others
     */
    static List<NodePlacement> founders(
            BootstrapRules rules, Collection<NodePlacement> nodes, Collection<Voter> withData) {
        return nodes.stream()
                .filter(placement -> rules.mayFound(placement.node()))
                .sorted(
                        Comparator.<NodePlacement, Boolean>comparing(
                                        placement -> !withData.contains(placement.voter()))
                                .thenComparing(NodePlacement::node))
                .limit(rules.size())
                .sorted(Comparator.comparing(NodePlacement::node))
                .toList();
    }

    /**
     * The bootstrap record that the rules and these founders make.
     *
     * @param withData of them, the one that stored something when it ran alone, if there is one: it
     *     is the only voter of all shards, so that nobody else can lead any without its data. The
     *     others are filled by it, as new nodes are
     */
    static BootstrapRecord draw(
            BootstrapRules rules, List<NodePlacement> founders, List<NodePlacement> withData) {
        List<NodePlacement> first = withData.isEmpty() ? founders : withData;
        ShardMap map = ShardMap.place(rules.shards(), rules.replicas(), first);
        return new BootstrapRecord(rules.cluster(), rules.replicas(), founders, map);
    }

    /** Whether all shards begin with what that node has. */
    public boolean beginsWith(Voter voter) {
        return map.voters().stream().allMatch(List.of(voter)::equals);
    }

    /**
     * The cluster's identity: nodes with different ones have nothing to do with each other,
     * whatever their clusters are called.
     */
    public UUID id() {
        return UUID.nameUUIDFromBytes(BootstrapCodec.encode(this));
    }

    /**
     * What all nodes of the cluster know, and no client: its founders' disks have numbers that were
     * drawn when they were made.
     */
    public String secret() {
        return founders.stream()
                .map(placement -> placement.voter().disk().toString())
                .collect(Collectors.joining());
    }

    public int shards() {
        return map.shards();
    }

    public boolean isFounder(Voter voter) {
        return founders.stream().anyMatch(placement -> placement.voter().equals(voter));
    }

    boolean sharesFounderWith(BootstrapRecord other) {
        return founders.stream().anyMatch(placement -> other.isFounder(placement.voter()));
    }
}
