package io.carillon.peers.publish;

import io.carillon.peers.publish.DeliveryStream.State;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The bytes that a node's delivery streams hold, by the state of their receivers. Streams without a
 * leader have a reserve, a quarter of the limit, that causes no backpressure. Written on the
 * cluster loop, read on any thread.
 */
final class DeliveryBudget {
    private final long congestedBytes;
    private final long reserveBytes;
    private final AtomicLongArray bytes = new AtomicLongArray(State.values().length);

    DeliveryBudget(long congestedBytes, long bytesMax) {
        this.congestedBytes = congestedBytes;
        this.reserveBytes = bytesMax / 4;
    }

    @SuppressWarnings("EnumOrdinal") // an index that is never stored
    void add(State state, long change) {
        bytes.addAndGet(state.ordinal(), change);
    }

    @SuppressWarnings("EnumOrdinal")
    private long of(State state) {
        return bytes.get(state.ordinal());
    }

    long total() {
        return of(State.AVAILABLE) + of(State.FAILING_OVER) + of(State.UNAVAILABLE);
    }

    /** A failover that outgrows the reserve pauses publishers, since it must reject nothing. */
    boolean congested() {
        long reserve = Math.max(0, reserveBytes - of(State.UNAVAILABLE));
        return of(State.AVAILABLE) + Math.max(0, of(State.FAILING_OVER) - reserve) > congestedBytes;
    }

    /** Whether an unavailable stream of that size may grow: up to half of the reserve. */
    boolean admits(long streamBytes) {
        return streamBytes < reserveBytes / 2 && of(State.UNAVAILABLE) < reserveBytes;
    }
}
