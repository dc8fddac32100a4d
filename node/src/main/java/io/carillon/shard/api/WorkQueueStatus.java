package io.carillon.shard.api;

/**
 * A work queue's partition as its leader last sampled it.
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
        long redelivered) {
    /** Two partitions together. They have the same workers. */
    public WorkQueueStatus plus(WorkQueueStatus other) {
        return new WorkQueueStatus(
                messages + other.messages,
                bytes + other.bytes,
                Math.max(oldestAgeSeconds, other.oldestAgeSeconds),
                Math.max(workers, other.workers),
                inFlight + other.inFlight,
                deadLetters + other.deadLetters,
                acknowledged + other.acknowledged,
                redelivered + other.redelivered);
    }
}
