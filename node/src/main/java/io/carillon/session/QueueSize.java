package io.carillon.session;

/**
 * The amount that is on its way to a client, or waits for it; for people.
 *
 * @param messages those in flight included
 * @param bytes of those that are held
 * @param inflight sent over the connection that is there now, and not acknowledged
 */
public record QueueSize(long messages, long bytes, int inflight) {}
