package io.carillon.peers.publish;

import java.util.concurrent.atomic.AtomicLong;

/** Estimates by how long the receiver of a {@link DeliveryStream} is overloaded. */
final class StreamProgress {
    /** So many deliveries show only a slow receiver, which less load would not help. */
    private static final int BACKLOG_FREE = 128;

    /** After so many ticks with the same oldest delivery, the receiver has stalled or holds it. */
    private static final int STALL_TICKS = 3;

    // Only the stream's lane writes these two. A stale pair distorts one sample.
    private final AtomicLong first = new AtomicLong(1);
    private final AtomicLong backlog = new AtomicLong();

    private long sampledFirst = 1;
    private double perTick;
    private long unchangedTicks = STALL_TICKS;

    /** A delivery was added (1) or removed (-1). On the stream's lane. */
    void update(int change, long oldestNumber) {
        first.lazySet(oldestNumber);
        backlog.lazySet(backlog.get() + change);
    }

    /** Returns the excess backlog in whole ticks. Call it once per tick, on the cluster loop. */
    long sample() {
        long passed = first.get() - sampledFirst;
        sampledFirst += passed;
        perTick = (3 * perTick + passed) / 4;
        unchangedTicks = passed > 0 ? 0 : unchangedTicks + 1;
        long excess = Math.max(0, backlog.get() - BACKLOG_FREE);
        return unchangedTicks >= STALL_TICKS ? 0 : (long) (excess / perTick);
    }
}
