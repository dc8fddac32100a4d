package io.carillon.sink;

import io.carillon.sink.api.TargetSetup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** This node can't use a queue any more: another one leads it, or it was deleted. */
final class QueueLost extends Exception {
    private static final long serialVersionUID = 1L;

    /** A leadership that ends may leave a call without an answer. */
    private static final long ANSWER_SECONDS_MAX = 15;

    QueueLost(String reason) {
        super(reason, null, false, false);
    }

    /** The answer of a shard. */
    static <T> T await(CompletableFuture<T> answer) throws QueueLost, InterruptedException {
        try {
            return answer.get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new QueueLost(TargetSetup.reason(e));
        } catch (TimeoutException e) {
            throw new QueueLost("its shard is not responding");
        }
    }
}
