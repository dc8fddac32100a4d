package io.carillon.metadata.store;

import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.metadata.MetadataException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Runs the store's calls on the metadata loop, and bounds their number and duration. */
@AnyThread
final class PendingCalls {
    private static final int CALLS_MAX = 20_000;

    private final MetadataHost host;
    private final Map<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private volatile boolean closed;

    PendingCalls(MetadataHost host) {
        this.host = host;
    }

    <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> call) {
        if (open.size() >= CALLS_MAX) {
            return CompletableFuture.failedFuture(
                    MetadataException.unavailable(
                            "the metadata store is overloaded; try again later"));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        long id = ids.incrementAndGet();
        open.put(id, result);
        var _ = result.whenComplete((_, _) -> open.remove(id));
        if (closed || !host.loop().offer(() -> start(call, result))) {
            close();
        }
        return result;
    }

    private <T> void start(Supplier<CompletableFuture<T>> call, CompletableFuture<T> result) {
        CompletableFuture<T> running =
                CompletableFuture.completedFuture(call).thenCompose(Supplier::get);
        if (!running.isDone()) {
            Loop.Timer timer =
                    host.loop()
                            .schedule(
                                    host.callMillis(),
                                    () ->
                                            running.completeExceptionally(
                                                    MetadataException.unavailable(
                                                            "the metadata store timed out; a change may still be committed. See: carillonctl cluster status")));
            var _ = running.whenComplete((_, _) -> timer.cancel());
        }
        var _ =
                running.whenComplete(
                        (value, failure) -> {
                            if (failure == null) {
                                result.complete(value);
                            } else {
                                Throwable cause =
                                        Objects.requireNonNullElse(failure.getCause(), failure);
                                result.completeExceptionally(
                                        cause instanceof MetadataException
                                                ? cause
                                                : MetadataException.unavailable(
                                                        "the metadata store failed: " + cause));
                            }
                        });
    }

    /** Fails all open and later calls. */
    void close() {
        closed = true;
        for (CompletableFuture<?> call : open.values()) {
            call.completeExceptionally(MetadataException.unavailable("this node is shutting down"));
        }
    }
}
