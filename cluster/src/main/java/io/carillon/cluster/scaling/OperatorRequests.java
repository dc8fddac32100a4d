package io.carillon.cluster.scaling;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.intent.ScalingRequest;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Finds out what the operator asks of the cluster at this node. Called on the cluster loop, must
 * not block; answers once or never, on any thread.
 */
@FunctionalInterface
public interface OperatorRequests {
    /** Nobody asks for anything. */
    OperatorRequests NONE = _ -> {};

    void ask(Consumer<ScalingRequest> answer);

    /**
     * These nodes are there, though they are said to be gone for good: they would be given up as
     * soon as they are away for a moment. Must not block.
     */
    default void takeBack(Set<NodeId> gone) {}

    /** Asks the orchestrator, if there is one, how many nodes can be running at most. */
    default void countNodes(IntConsumer answer) {}
}
