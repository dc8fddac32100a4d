package io.carillon.peers.publish;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates how long a {@link DeliveryStream}'s backlog takes to clear. It follows the oldest
 * delivery, so a receiver that has stalled, or holds one message, soon stops counting as
 * overloaded.
 */
final class StreamProgress {
    /** A smaller backlog shows a slow receiver, which less load would not help. */
    private static final int BACKLOG_MIN = 64;

    private final AtomicLong first = new AtomicLong(1);
    private final AtomicLong last = new AtomicLong();
    private long sampledFirst = 1;
    private double perTick;

    /** Records the numbers of the unacknowledged deliveries. On the stream's lane. */
    void update(long firstNumber, long lastNumber) {
        first.lazySet(firstNumber);
        last.lazySet(lastNumber);
    }

    /** Returns the backlog in whole ticks. Call it once per tick, on the cluster loop. */
    long sample() {
        long backlogEnd = last.get();
        long head = first.get();
        perTick = (3 * perTick + head - sampledFirst) / 4;
        sampledFirst = head;
        long backlog = backlogEnd - head + 1;
        return backlog < BACKLOG_MIN || perTick < 1 ? 0 : (long) (backlog / perTick);
    }
}
