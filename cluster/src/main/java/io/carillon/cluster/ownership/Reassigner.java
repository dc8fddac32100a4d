package io.carillon.cluster.ownership;

import java.util.concurrent.CompletionStage;

/** Changes the voters of shards. {@link ReassignmentLoop} needs this from the shards' log. */
@FunctionalInterface
public interface Reassigner {

    /**
     * Starts moving a shard that this node leads to the move's voters, or to an intermediate set.
     * The stage completes, on any thread, once the next generation is in effect. It fails with a
     * readable reason if that is not known to have happened. Never blocks; implementations must
     * time out.
     */
    CompletionStage<Void> begin(Reassignment move);
}
