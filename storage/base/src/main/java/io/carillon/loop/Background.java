package io.carillon.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** Runs tasks that may block, in no particular order. */
@AnyThread
public interface Background extends Executor {
    void schedule(long delayMillis, Runnable task);

    @Override
    default void execute(Runnable task) {
        schedule(0, task);
    }

    /** A copy of the future that fails with a {@link TimeoutException} after that time. */
    default <T> CompletableFuture<T> within(long millis, CompletableFuture<T> future) {
        CompletableFuture<T> limited = future.copy();
        schedule(millis, () -> limited.completeExceptionally(new TimeoutException()));
        return limited;
    }
}
