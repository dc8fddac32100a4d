package io.carillon.cluster.ownership;

import java.util.concurrent.CompletionStage;

/** Transfers leaderships. Draining and balancing need this from the shards' log. */
@FunctionalInterface
public interface Transfers {

    /**
     * Transfers a shard that this node leads to a follower. The stage completes, on any thread,
     * once the follower leads. It fails with a readable reason if it does not, and this node may
     * then still lead. Never blocks; implementations must time out.
     */
    CompletionStage<Void> begin(Transfer transfer);
}
