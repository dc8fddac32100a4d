package io.carillon.net.connection;

import io.carillon.loop.AnyThread;
import java.util.List;

/**
 * Tells when other nodes know of new subscriptions, and what they published before is retained:
 * SUBACK waits for it.
 */
@AnyThread
@FunctionalInterface
public interface RouteBarrier {
    /** There is no other node. */
    RouteBarrier ALONE = Runnable::run;

    /**
     * Runs the task once all reachable nodes have applied the routes that this one has announced up
     * to now, or the time for that is over. On any thread, perhaps before the call returns.
     */
    void await(Runnable task);

    /** The same, but skips the wait if no unconfirmed change concerns these filters. */
    default void awaitFilters(String clientId, List<String> filters, Runnable task) {
        await(task);
    }
}
