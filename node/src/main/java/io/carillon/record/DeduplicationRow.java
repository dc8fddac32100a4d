package io.carillon.record;

/**
 * A shard's deduplication state for an exactly-once publisher.
 *
 * @param taken the sequence numbers of the accepted messages
 * @param atMillis when the last one arrived, in milliseconds since the epoch
 */
public record DeduplicationRow(TakenNumbers taken, long atMillis) {}
