package io.carillon.net.listen.channel;

/** Pipeline events that keep the node's own delay out of a client's connect timeout. */
public enum HandshakeEvent {
    /** The client's first bytes wait for their turn. */
    QUEUED(3),
    STARTED(1);

    private final int timeouts;

    HandshakeEvent(int timeouts) {
        this.timeouts = timeouts;
    }

    /** The time that the connection has from now on. */
    public long timeoutMillis(long connectTimeoutMillis) {
        return timeouts * connectTimeoutMillis;
    }
}
