package io.carillon.node;

import io.carillon.watch.Reloadable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The started parts, to be closed last first: closed in the opposite order of its start. A part
 * that fails to close is logged and does not keep the others open. One thread at a time.
 */
public final class ShutdownStack implements Reloadable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    private record Part(
            String name, @Nullable AutoCloseable closing, Callable<CompletableFuture<?>> stop) {}

    private final Deque<Part> parts = new ArrayDeque<>();

    /** Adds a part and returns it. */
    public <T extends AutoCloseable> T add(String name, T part) {
        parts.push(
                new Part(
                        name,
                        part,
                        () -> {
                            part.close();
                            return CompletableFuture.completedFuture(null);
                        }));
        return part;
    }

    /** Adds a step that takes time. Its result must complete within a bounded time. */
    void addStep(String name, Callable<CompletableFuture<?>> step) {
        parts.push(new Part(name, null, step));
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Begins to close the newest part. The result never fails. */
    public CompletableFuture<?> closeNext() {
        Part part = parts.pop();
        CompletableFuture<?> closed;
        try {
            closed = part.stop().call();
        } catch (Exception e) {
            closed = CompletableFuture.failedFuture(e);
        }
        return closed.handle(
                (_, failure) -> {
                    if (failure == null) {
                        LOG.debug("closed: {}", part.name());
                    } else {
                        LOG.error("{} did not shut down cleanly", part.name(), failure);
                    }
                    return null;
                });
    }

    /** Closes all parts; a second call finds none. Blocks. */
    @Override
    public void close() {
        while (!isEmpty()) {
            closeNext().join();
        }
    }

    @Override
    public void reload() {
        for (Part part : parts.reversed()) {
            if (part.closing() instanceof Reloadable files) {
                try {
                    files.reload();
                } catch (RuntimeException e) {
                    LOG.error("reloading {} failed", part.name(), e);
                }
            }
        }
    }
}
