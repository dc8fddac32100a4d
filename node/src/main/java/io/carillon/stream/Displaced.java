package io.carillon.stream;

/**
 * Messages of one topic that {@code maxMessagesPerTopic} has removed.
 *
 * @param offset of the newest of them
 * @param messages an estimate
 * @param millis when the newest was removed
 */
public record Displaced(int partition, long offset, long messages, long millis) {}
