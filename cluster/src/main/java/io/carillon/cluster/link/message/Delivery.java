package io.carillon.cluster.link.message;

/** The policy for a message that the peer cannot take now. */
public enum Delivery {
    /** Dropped and counted while the peer is down or too much waits for it; lost when a link is. */
    LOSSY,

    /**
     * Lossy, and does not wait until a large message that is under way has left: for what says that
     * somebody is alive. A large one has no such right.
     */
    URGENT,

    /**
     * Kept until the peer is done with it. Sent again over the next connection, and handed to the
     * peer once at most; when the peer starts anew or is given up, it comes back to the sender.
     */
    KEPT
}
