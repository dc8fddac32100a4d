package io.carillon.session;

/**
 * The amount that is on its way to a client, or waits for it; for people.
 *
 * @param messages those in flight included
 * @param bytes of those that are held
 * @param inflight sent over the connection that is there now, and not acknowledged
 * @param withheld those of the messages that the client was not allowed to read
 */
public record QueueSize(long messages, long bytes, int inflight, long withheld) {
    public QueueSize(long messages, long bytes, int inflight) {
        this(messages, bytes, inflight, 0);
    }
}
