package io.carillon.node;

import io.carillon.watch.Reloadable;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The started parts, to be closed last first: closed in the opposite order of its start. A part
 * that fails to close is logged and does not keep the others open. One thread at a time.
 */
final class ShutdownStack implements Reloadable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    private record Part(String name, AutoCloseable closing) {}

    private final Deque<Part> parts = new ArrayDeque<>();

    /** Adds a part and returns it. */
    <T extends AutoCloseable> T add(String name, T part) {
        parts.push(new Part(name, part));
        return part;
    }

    /** Closes all parts; a second call finds none. */
    @Override
    public void close() {
        while (!parts.isEmpty()) {
            Part part = parts.pop();
            try {
                part.closing().close();
                LOG.debug("closed: {}", part.name());
            } catch (Exception e) {
                LOG.error("{} did not shut down cleanly", part.name(), e);
            }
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
