package io.carillon.sink;

import io.carillon.loop.AnyThread;
import io.carillon.metadata.FeatureLevel;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** This broker, as its sinks use it beside their queues. */
@AnyThread
public interface SinkHost {
    FeatureLevel features();

    /**
     * Whether targets must be left alone: even connecting would fence the sinks of the original
     * cluster.
     */
    boolean rehearsal();

    /** Routes a message of the broker's own; completes once it is stored, or can't be. */
    CompletableFuture<PublishOutcome> publish(Publication publication);

    /**
     * The queues that other nodes lead, by their client ids, each with the number of its sink's
     * queues. Blocks. Empty if they can't be asked at all; a node that does not answer is left out.
     */
    Optional<Map<String, Integer>> queuesElsewhere();
}
