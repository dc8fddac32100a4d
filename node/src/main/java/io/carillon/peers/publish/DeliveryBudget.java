package io.carillon.peers.publish;

import io.carillon.peers.publish.DeliveryStream.State;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The bytes that a node's {@link DeliveryStream}s (its unacknowledged messages to shards and other
 * nodes) hold, by the state of their receivers. Streams without a leader have a reserve, a quarter
 * of the limit, that causes no backpressure. Shared by all lanes.
 */
final class DeliveryBudget {
    /** A backlog that is always allowed, so that throughput can grow from zero. */
    private static final int BACKLOG_MIN = 1_024;

    /** How often the cluster loop calls {@link #tick}. */
    private static final long TICK_MILLIS = 200;

    private final long congestedBytes;
    private final long reserveBytes;
    private final AtomicLongArray bytes = new AtomicLongArray(State.values().length);

    /** The number of pending deliveries, except those to unavailable shards. */
    private final AtomicLong backlog = new AtomicLong();

    private final LongAdder completed = new LongAdder();
    private volatile long completedPerTick;
    private final List<StreamProgress> streams = new CopyOnWriteArrayList<>();
    private volatile long backlogTicks;

    DeliveryBudget(long congestedBytes, long bytesMax) {
        this.congestedBytes = congestedBytes;
        this.reserveBytes = bytesMax / 4;
    }

    @SuppressWarnings("EnumOrdinal")
    void add(State state, long deliveries, long change) {
        bytes.addAndGet(state.ordinal(), change);
        if (state != State.UNAVAILABLE) {
            backlog.addAndGet(deliveries);
        }
    }

    /** Adds a stream, which must report its progress. */
    StreamProgress follow() {
        StreamProgress stream = new StreamProgress();
        streams.add(stream);
        return stream;
    }

    void completed() {
        completed.increment();
    }

    /** Updates the moving average of the throughput. On the cluster loop. */
    void tick() {
        completedPerTick = (3 * completedPerTick + completed.sumThenReset()) / 4;
        long longest = 0;
        for (StreamProgress stream : streams) {
            longest = Math.max(longest, stream.sample());
        }
        backlogTicks = longest;
    }

    long backlogMillis() {
        return backlogTicks * TICK_MILLIS;
    }

    /**
     * Returns true if the backlog exceeds one tick's worth of work. A byte limit alone would allow
     * many seconds of small messages, and heartbeats and consumers would queue behind them.
     */
    boolean lagging(int undispatched) {
        return backlog.get() + undispatched > BACKLOG_MIN + completedPerTick;
    }

    @SuppressWarnings("EnumOrdinal")
    private long of(State state) {
        return bytes.get(state.ordinal());
    }

    boolean hasUnavailable() {
        return of(State.UNAVAILABLE) > 0;
    }

    boolean hasLeaderless() {
        return hasUnavailable() || of(State.FAILING_OVER) > 0;
    }

    long total() {
        return of(State.AVAILABLE) + of(State.FAILING_OVER) + of(State.UNAVAILABLE);
    }

    /** Whether publishers must pause. Failover backlog counts only beyond the reserve. */
    boolean congested() {
        long reserve = Math.max(0, reserveBytes - of(State.UNAVAILABLE));
        return of(State.AVAILABLE) + Math.max(0, of(State.FAILING_OVER) - reserve) > congestedBytes;
    }

    /** Whether an unavailable stream of that size may grow: up to half of the reserve. */
    boolean admits(long streamBytes) {
        return streamBytes < reserveBytes / 2 && of(State.UNAVAILABLE) < reserveBytes;
    }
}
