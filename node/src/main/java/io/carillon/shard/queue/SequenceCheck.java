package io.carillon.shard.queue;

import static io.carillon.session.PublishOutcome.NotLeader.NOT_LEADER;

import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks each sender's sequence at one receiver, which is a shard's leadership or a node's
 * transient subscribers: a gap is never passed over. Bounded by the starts of other nodes in the
 * time of the taker. On one loop.
 */
public final class SequenceCheck {
    private final Map<Long, Long> next = new HashMap<>();

    /** The position of a message in its sender's sequence. */
    public enum Place {
        NEXT,
        /** It was taken before. */
        TAKEN,
        /** Something of its sender is missing before it. */
        BEHIND_A_GAP
    }

    /** Where it stands; if it is next, it is taken, and what follows it is next. */
    public Place take(ShardMessage.Order order) {
        long expected = Math.max(next.getOrDefault(order.sender(), 0L), order.first());
        if (order.number() > expected) {
            return Place.BEHIND_A_GAP;
        }
        if (order.number() < expected) {
            return Place.TAKEN;
        }
        next.put(order.sender(), expected + 1);
        return Place.NEXT;
    }

    /** A receipt for what was taken: if it is sent back after all, so is what follows it. */
    public Receipt watched(ShardMessage.Order order, Receipt receipt) {
        return outcome -> {
            if (outcome == NOT_LEADER) {
                next.merge(order.sender(), order.number(), Math::min);
            }
            receipt.done(outcome);
        };
    }
}
