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
 * Defines a new cluster: its founders (the initial members), and the voters of all shards in
 * generation 1. It takes effect once every founder has it on disk. It contains the founders' disk
 * IDs, so no two clusters have equal records.
 *
 * @param founders sorted by name
 */
public record BootstrapRecord(
        String cluster, int replicas, List<NodePlacement> founders, ShardMap map) {

    /** The generation whose voters a bootstrap record defines. */
    public static final long GENERATION = 1;

    public BootstrapRecord {
        founders = List.copyOf(founders);
    }

    /**
     * Selects the founders among these nodes by name, regardless of their order. There may be too
     * few.
     *
     * @param withData nodes with standalone data, which are selected first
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
     * Computes the bootstrap record from the rules and the founders.
     *
     * @param withData the founder with standalone data, if there is one. It becomes the only voter
     *     of all shards, so that no node can lead one without that data. The other replicas are
     *     then built from it, as for new nodes
     */
    static BootstrapRecord draw(
            BootstrapRules rules, List<NodePlacement> founders, List<NodePlacement> withData) {
        List<NodePlacement> first = withData.isEmpty() ? founders : withData;
        ShardMap map = ShardMap.place(rules.shards(), rules.replicas(), first);
        return new BootstrapRecord(rules.cluster(), rules.replicas(), founders, map);
    }

    /** Whether that node is the only initial voter of every shard. */
    public boolean beginsWith(Voter voter) {
        return map.voters().stream().allMatch(List.of(voter)::equals);
    }

    /**
     * The cluster's identity. Nodes with different IDs belong to different clusters, even under the
     * same name.
     */
    public UUID id() {
        return UUID.nameUUIDFromBytes(BootstrapCodec.encode(this));
    }

    /**
     * A secret that all nodes of the cluster know, but no client: the founders' random disk IDs.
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
