package io.carillon.shard.api;

/** The size of one dead-letter queue. */
public record DeadLetterCount(long messages, long bytes) {}
