package io.carillon.record;

/**
 * A shard's record of an exactly-once publisher.
 *
 * @param taken the numbers of its messages that are here
 * @param atMillis when the last came, in milliseconds since the epoch
 */
public record DeduplicationRow(TakenNumbers taken, long atMillis) {}
