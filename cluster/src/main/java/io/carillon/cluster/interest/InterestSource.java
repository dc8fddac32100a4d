package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;

/**
 * A node or a shard that wants strings. At most one node speaks for an owner at a time, under an
 * epoch.
 */
public sealed interface InterestSource {

    /**
     * A source that goes with its node: it alone speaks for itself, under the number of its start.
     */
    record OfNode(NodeId node) implements InterestSource {
        @Override
        public String toString() {
            return "node " + node;
        }
    }

    /**
     * A source that stays when leaders change: the shard's leader speaks for it, under its epoch.
     */
    record OfShard(ShardId shard) implements InterestSource {
        @Override
        public String toString() {
            return shard.toString();
        }
    }
}
