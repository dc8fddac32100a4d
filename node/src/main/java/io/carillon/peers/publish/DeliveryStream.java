package io.carillon.peers.publish;

import io.carillon.cluster.NodeId;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The unacknowledged deliveries to one shard, or to the transient subscribers of one node, numbered
 * without gaps. On its lane (a loop for traffic between nodes).
 */
final class DeliveryStream {
    /** The state of the receiver. */
    enum State {
        AVAILABLE,
        /** The shard has no leader, and is expected to elect one. */
        FAILING_OVER,
        /** The shard has had no leader for longer than a failover takes. */
        UNAVAILABLE
    }

    static final PublishOutcome NO_QUORUM = Reason.NOT_SENT.because("a shard has no quorum");

    private static final long UNREPORTED_BYTES_MAX = 256 * 1024;

    private final int shard;
    private final DeliveryBudget budget;
    private final StreamProgress progress;

    private volatile State state;
    private long leaderlessMillis;
    private final AtomicLong bytes = new AtomicLong();

    private @Nullable NodeId leader;

    private boolean refused;
    private long lastNumber;
    private final Queue<PendingDelivery> unreported = new ArrayDeque<>(0);
    private long unreportedBytes;

    // The head and tail of the linked list of unacknowledged deliveries.
    private @Nullable PendingDelivery oldest;
    private @Nullable PendingDelivery newest;

    /**
     * @param shard its number, or {@link io.carillon.peers.PeerMessage.Part#TRANSIENTS}
     * @param leader the initial receiver
     */
    DeliveryStream(int shard, @Nullable NodeId leader, DeliveryBudget budget) {
        this.budget = budget;
        this.progress = budget.follow();
        this.state = leader == null ? State.FAILING_OVER : State.AVAILABLE;
        this.shard = shard;
        this.leader = leader;
    }

    int shard() {
        return shard;
    }

    /** The node to send to, or null while the stream is paused. */
    @Nullable NodeId receiver() {
        return refused ? null : leader;
    }

    /** The shard's leader or the target node, even while the stream is paused. */
    @Nullable NodeId leader() {
        return leader;
    }

    void leader(@Nullable NodeId next) {
        leader = next;
        refused = false;
        if (next != null) {
            leaderlessMillis = 0;
            enter(State.AVAILABLE);
            unreported.forEach(this::add);
            unreported.clear();
            unreportedBytes = 0;
        } else if (state == State.AVAILABLE) {
            enter(State.FAILING_OVER);
        }
    }

    /** Returns true while the receiver is unavailable. Thread-safe. */
    boolean isUnavailable() {
        return state == State.UNAVAILABLE;
    }

    /** Whether to reject a new delivery because its shard is unavailable. Any thread. */
    boolean rejects(boolean failsFast) {
        return isUnavailable() && (failsFast || !budget.admits(bytes.get()));
    }

    /**
     * Keeps the latest rejections for the next leader, which records them before it stores later
     * messages.
     */
    void reportLater(PendingDelivery rejected) {
        unreported.add(rejected);
        unreportedBytes += rejected.bytes();
        while (unreportedBytes > UNREPORTED_BYTES_MAX) {
            unreportedBytes -= unreported.remove().bytes();
        }
    }

    /** Counts time without a leader; true if that has just made the shard unavailable. */
    boolean age(long millis, long failoverMillisMax) {
        if (state != State.FAILING_OVER) {
            return false;
        }
        leaderlessMillis += millis;
        if (leaderlessMillis > failoverMillisMax) {
            enter(State.UNAVAILABLE);
        }
        return isUnavailable();
    }

    /**
     * Removes the deliveries that fail fast, without leaving a gap in the numbers. Those that were
     * never sent are renumbered. One that was sent stays if an earlier one does, since the shard
     * may know its number. In that case all that were sent stay, or that one would overtake their
     * publishers' retries.
     */
    void dropFailingFast() {
        List<PendingDelivery> unsent = new ArrayList<>();
        while (newest != null && !newest.wasSent()) {
            unsent.add(newest);
            remove(newest);
            lastNumber--;
        }
        boolean anyStays =
                unanswered().stream()
                        .dropWhile(PendingDelivery::failsFast)
                        .anyMatch(PendingDelivery::failsFast);
        while (!anyStays && oldest != null && oldest.failsFast()) {
            remove(oldest);
        }
        unsent.reversed().stream().filter(each -> !each.failsFast()).forEach(this::add);
    }

    private void enter(State next) {
        for (PendingDelivery each = oldest; each != null; each = each.next) {
            budget.add(state, -1, each.charge(state, -1));
            budget.add(next, 1, each.charge(next, 1));
        }
        state = next;
    }

    private void count(int sign, PendingDelivery delivery) {
        long change = (long) sign * delivery.bytes();
        bytes.lazySet(bytes.get() + change);
        budget.add(state, sign, delivery.charge(state, sign));
    }

    /** Pauses until the next try: a delivery was refused. */
    void refuse() {
        refused = true;
    }

    /** Returns true if a retry is due. */
    boolean isRefused() {
        return refused;
    }

    /**
     * Whether a paused stream can resume, because all deliveries before the refused one are
     * answered. Out-of-order answers leave gaps, and a new receiver refuses everything after a gap.
     */
    boolean hasReachedAGap() {
        return refused && oldest != null && oldest.wasRefusedBehindOthers();
    }

    void tryAgain() {
        refused = false;
    }

    void add(PendingDelivery delivery) {
        delivery.number(++lastNumber);
        count(1, delivery);
        delivery.previous = newest;
        if (newest == null) {
            oldest = delivery;
        } else {
            newest.next = delivery;
        }
        newest = delivery;
        progress.update(1, first());
    }

    boolean contains(PendingDelivery delivery) {
        return delivery.previous != null || delivery.equals(oldest);
    }

    /** Removes a delivery. Returns false if it was already removed. */
    boolean remove(PendingDelivery delivery) {
        PendingDelivery previous = delivery.previous;
        PendingDelivery next = delivery.next;
        if (!contains(delivery)) {
            return false;
        }
        if (previous == null) {
            oldest = next;
        } else {
            previous.next = next;
        }
        if (next == null) {
            newest = previous;
        } else {
            next.previous = previous;
        }
        delivery.previous = null;
        delivery.next = null;
        count(-1, delivery);
        budget.completed();
        progress.update(-1, first());
        return true;
    }

    /**
     * Returns the number of the oldest unacknowledged delivery, or the next number if there is
     * none.
     */
    long first() {
        return oldest == null ? lastNumber + 1 : oldest.number();
    }

    List<PendingDelivery> unanswered() {
        List<PendingDelivery> all = new ArrayList<>();
        for (PendingDelivery each = oldest; each != null; each = each.next) {
            all.add(each);
        }
        return all;
    }
}
