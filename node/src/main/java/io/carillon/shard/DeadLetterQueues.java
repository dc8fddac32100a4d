package io.carillon.shard;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Message;
import io.carillon.record.Queued;
import io.carillon.shard.api.DeadLetterCount;
import io.carillon.shard.api.SinkSession;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dead-letter queues in the shards that this node leads, each addressed by its sink queue. A
 * change completes when it is durable. Futures fail like those of {@link SinkQueues}.
 */
@AnyThread
public final class DeadLetterQueues {
    /** The most messages that one call reads or moves, since it occupies the shard's loop. */
    public static final int PAGE_MAX = 500;

    /**
     * A message that leaves the sink's queue without having reached the target.
     *
     * @param letter what is stored for it; null to drop it
     */
    public record Move(Queued queued, @Nullable Message letter) {}

    /**
     * The result of one step of a replay or purge.
     *
     * @param nextSeq where the next step starts
     * @param blocked true if the sink's queue has no capacity for the next message
     */
    public record Progress(int count, long nextSeq, boolean blocked) {}

    private final Shards shards;

    DeadLetterQueues(Shards shards) {
        this.shards = shards;
    }

    public CompletableFuture<DeadLetterCount> size(SinkSession queue) {
        return call(queue, leader -> leader.size(queue));
    }

    /** The position that the next dead letter gets. */
    public CompletableFuture<Long> endSeq(SinkSession queue) {
        return call(queue, leader -> leader.endSeq(queue));
    }

    /** Some entries from a position on; none only if there are no more. */
    public CompletableFuture<List<Queued>> read(SinkSession queue, long fromSeq, int max) {
        return call(queue, leader -> leader.read(queue, fromSeq, Long.MAX_VALUE, max));
    }

    /**
     * Moves messages, in ascending order, out of the sink's queue. Earlier messages are removed as
     * written. A message that has already left the queue is ignored.
     *
     * @return the moves that took place
     */
    public CompletableFuture<List<Move>> add(SinkSession queue, List<Move> moves) {
        return call(queue, leader -> leader.add(queue, moves));
    }

    /** Moves the first page of a range to the tail of the sink's queue. */
    public CompletableFuture<Progress> replay(SinkSession queue, long fromSeq, long toSeq) {
        return call(queue, leader -> leader.replay(queue, fromSeq, toSeq));
    }

    /** Deletes the first page of a range. */
    public CompletableFuture<Progress> purge(SinkSession queue, long fromSeq, long toSeq) {
        return call(queue, leader -> leader.purge(queue, fromSeq, toSeq));
    }

    private <T> CompletableFuture<T> call(SinkSession queue, Function<LeaderDeadLetters, T> task) {
        return shards.shard(shards.number(queue.clientId()))
                .call(
                        (leadership, result) -> {
                            LeaderDeadLetters leader = leadership.deadLetters();
                            leader.whenDurable(task.apply(leader), result);
                        });
    }
}
