package io.carillon.record;

/**
 * The summary of a will that is only in the store.
 *
 * @param delaySeconds the time from the connection loss until it is published
 * @param bytes the size of its topic, payload and properties
 */
public record StoredWill(long delaySeconds, int bytes) {}
