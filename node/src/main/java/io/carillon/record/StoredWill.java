package io.carillon.record;

/**
 * The summary of a will that only the store has.
 *
 * @param delaySeconds how long after the loss of the connection it is published
 * @param bytes its topic, payload and properties
 */
public record StoredWill(long delaySeconds, int bytes) {}
