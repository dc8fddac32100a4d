package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.ShardMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's bootstrap configuration, which must be the same on all nodes.
 *
 * @param cluster the name
 * @param size the number of founders, all of which must be present once
 * @param shards the number of shards, which can never change
 * @param replicas the replication factor, if there are that many nodes
 * @param founders the names of the founders, as many as {@code size}; or empty for the first nodes
 *     to arrive. Without names, twice as many nodes could bootstrap two clusters during a partition
 */
public record BootstrapRules(
        String cluster, int size, int shards, int replicas, Set<NodeId> founders) {
    public BootstrapRules {
        founders = NodeId.sorted(founders);
        if (size < 1 || shards < 1 || shards > 65_535) {
            throw new IllegalArgumentException(
                    "a cluster has 1 node or more and 1 to 65535 shards, not "
                            + size
                            + " and "
                            + shards);
        }
        if (replicas < 1 || replicas == 4 || replicas > ShardMap.VOTERS_MAX) {
            throw new IllegalArgumentException(
                    "a shard has 1, 2, 3 or 5 replicas, not "
                            + replicas
                            + ": set cluster.replicas (3 is recommended)");
        }
        if (!founders.isEmpty() && founders.size() != size) {
            throw new IllegalArgumentException(
                    "list all "
                            + size
                            + " initial members of the cluster or none, not "
                            + founders);
        }
    }

    boolean mayFound(NodeId node) {
        return founders.isEmpty() || founders.contains(node);
    }

    /** Why a node with these rules cannot join that record's cluster; null if it can. */
    @Nullable String mismatch(BootstrapRecord bootstrapRecord) {
        if (!bootstrapRecord.cluster().equals(cluster)) {
            return "the cluster's name is %s, this node is configured for %s: set cluster.name"
                    .formatted(bootstrapRecord.cluster(), cluster);
        }
        if (bootstrapRecord.shards() != shards) {
            return "the cluster has %d shards, this node is configured for %d: set cluster.shards"
                    .formatted(bootstrapRecord.shards(), shards);
        }
        return null;
    }

    /** Whether these rules could have produced the record. */
    boolean areThoseOf(BootstrapRecord bootstrapRecord) {
        return mismatch(bootstrapRecord) == null
                && bootstrapRecord.founders().size() == size
                && bootstrapRecord.replicas() == replicas
                && bootstrapRecord.founders().stream()
                        .allMatch(placement -> mayFound(placement.node()));
    }
}
