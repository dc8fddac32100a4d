package io.carillon.config.node;

import java.util.Locale;

/** The kernel's interface by which sockets are served. */
public enum IoTransport {
    /** Epoll where its native part loads, else {@link #NIO}. */
    AUTO,
    EPOLL,
    IO_URING,
    /** Java's own selector. */
    NIO;

    /** As Linux and the configuration write it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
