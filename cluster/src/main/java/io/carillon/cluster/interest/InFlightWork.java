package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;

/**
 * Work that this node began on earlier knowledge. Whoever hears that it knows more may rely on that
 * being done.
 */
@FunctionalInterface
public interface InFlightWork {
    /** There never is any. */
    InFlightWork NONE = Runnable::run;

    /**
     * Runs the task once all is done that is under way now: before the call returns if nothing is,
     * else later on the loop, in the order of the calls.
     */
    void whenDone(Runnable task);

    /**
     * The same for a peer's work, in any order. Also runs the task if the peer cannot be asked, or
     * after that time.
     */
    default void whenDoneAt(NodeId peer, long millisMax, Runnable task) {
        task.run();
    }
}
