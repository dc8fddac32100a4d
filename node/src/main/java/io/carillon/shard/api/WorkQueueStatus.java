package io.carillon.shard.api;

/**
 * A work queue as its leader last sampled it.
 *
 * @param messages including those in flight
 * @param acknowledged under this leader, like {@code redelivered}
 */
public record WorkQueueStatus(
        long messages,
        long bytes,
        long oldestAgeSeconds,
        int workers,
        int inFlight,
        long deadLetters,
        long acknowledged,
        long redelivered) {}
