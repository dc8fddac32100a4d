package io.carillon.peers.session;

import io.carillon.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Puts connected clients first after the loss of a node. That node's wills and reconnecting devices
 * would compete for CPU with the loading of its shards, so all but the first few wait until every
 * shard serves again. On the cluster loop.
 */
final class FailoverPriority {
    private static final long POLL_MILLIS = 100;

    /** A shard without quorum must not hold up the others. */
    static final long MILLIS_MAX = 4_000;

    private final Loop loop;
    private final BooleanSupplier allShardsServe;

    /** Bounded by the admission window and the shards. */
    private final List<Runnable> deferred = new ArrayList<>();

    private boolean active;

    FailoverPriority(Loop loop, BooleanSupplier allShardsServe) {
        this.loop = loop;
        this.allShardsServe = allShardsServe;
    }

    void nodeLost() {
        if (!active && !allShardsServe.getAsBoolean()) {
            active = true;
            poll(MILLIS_MAX);
        }
    }

    /** Runs the task now, or at the end of the failover. */
    void runAfterFailover(Runnable task) {
        if (active) {
            deferred.add(task);
        } else {
            task.run();
        }
    }

    private void poll(long millisLeft) {
        if (millisLeft <= 0) {
            end();
        } else if (allShardsServe.getAsBoolean()) {
            // The messages that queued up meanwhile go first.
            loop.schedule(Math.min(millisLeft, (MILLIS_MAX - millisLeft) / 2), this::end);
        } else {
            loop.schedule(POLL_MILLIS, () -> poll(millisLeft - POLL_MILLIS));
        }
    }

    private void end() {
        active = false;
        deferred.forEach(loop::execute);
        deferred.clear();
    }
}
