package io.carillon.cluster.link.message;

/** The policy for a message that the peer cannot take now. */
public enum Delivery {
    /** Dropped and counted while the peer is down or too much waits for it; lost when a link is. */
    LOSSY,

    /**
     * Lossy, with a byte limit of its own, and sent ahead of all other classes, even between the
     * parts of a large message. One that is itself sent in parts waits its turn.
     */
    URGENT,

    /**
     * Kept until the peer is done with it. Sent again over the next connection, and handed to the
     * peer once at most; when the peer starts anew or is given up, it comes back to the sender.
     */
    KEPT
}
