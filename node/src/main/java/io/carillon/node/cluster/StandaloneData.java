package io.carillon.node.cluster;

import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.founding.BootstrapRecord;
import io.carillon.cluster.ownership.founding.StoredBootstrapRecord;
import io.carillon.cluster.replication.raft.store.StandaloneState;
import io.carillon.metadata.store.MetadataLayout;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data from a node's time as a standalone node. It becomes the initial state of all shards, or
 * of none.
 */
public final class StandaloneData {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    private StandaloneData() {}

    /** Whether this node has standalone data that no cluster has adopted. */
    static boolean isIn(Store store, int shards) {
        return !StandaloneState.isReplicated(store) && !isEmpty(store, shards);
    }

    /** Whether this node belongs to no cluster yet, and would bring no data into one. */
    public static boolean isBlank(Store store, int shards) {
        return new StoredBootstrapRecord(store, ClusterCore.SPACE).held() == null
                && isEmpty(store, shards);
    }

    private static boolean isEmpty(Store store, int shards) {
        return Spaces.isEmpty(store) && !MetadataLayout.hasRows(store, shards);
    }

    /** Makes it the shards' initial state, if the cluster was bootstrapped from this node. */
    static void adopt(Store store, Voter self, BootstrapRecord bootstrapRecord) {
        if (StandaloneState.isReplicated(store)) {
            return; // already adopted
        }
        if (isEmpty(store, bootstrapRecord.shards())) {
            Spaces.clear(store); // such as counters of deleted sessions
        } else if (bootstrapRecord.beginsWith(self)) {
            StandaloneState.replicate(store, self.node(), bootstrapRecord.shards());
            LOG.info(
                    "bootstrapping the cluster from this node's standalone data, which will be replicated to the"
                            + " other nodes");
        }
    }
}
