package io.carillon.cluster.interest;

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
}
