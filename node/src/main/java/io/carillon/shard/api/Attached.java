package io.carillon.shard.api;

/**
 * A client is attached.
 *
 * @param attachment the number that fences this connection; a later one is higher
 * @param durable true if the session lives in the shard; false if it lives at the connection
 */
public record Attached(long attachment, boolean sessionPresent, boolean durable) {

    /**
     * What its client's session expires after, in seconds, if the client never heard of it: at once
     * if it was begun for this connection, or -1 for what it was. Its will is not published.
     */
    public long unheardExpiry() {
        return sessionPresent ? -1 : 0;
    }
}
