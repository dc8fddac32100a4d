package io.carillon.cluster.link.outbound;

import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.link.frame.PartFrame;
import io.carillon.cluster.link.message.Outgoing;
import io.carillon.cluster.link.message.ReliableMessage;
import io.carillon.loop.AnyThread;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The queue for one peer: any thread adds, the links' loop takes. Counts the bytes of kept messages
 * until they are acknowledged, of all others until they are written.
 */
@AnyThread
public final class Outbox {
    private final LinkSettings settings;
    private final Queue<Outgoing> queue = new ConcurrentLinkedQueue<>();
    private final Queue<Outgoing> urgent = new ConcurrentLinkedQueue<>();

    /** Large urgent messages, apart so that they neither delay nor displace heartbeats. */
    private final Queue<Outgoing> bulk = new ConcurrentLinkedQueue<>();

    private final AtomicLong bulkBytes;
    private final AtomicLong urgentBytes;
    private final AtomicLong keptBytes;
    private final AtomicLong waitingBytes;
    private final AtomicBoolean drainAsked = new AtomicBoolean();
    private volatile boolean up;
    private volatile boolean closed;

    /** No drain is of use: the peer is down, or the wire will say when it is ready. */
    private volatile boolean blocked = true;

    /**
     * @param sibling another lane's queue for the same peer, whose limits this one shares
     */
    public Outbox(LinkSettings settings, @Nullable Outbox sibling) {
        this.settings = settings;
        this.bulkBytes = sibling == null ? new AtomicLong() : sibling.bulkBytes;
        this.urgentBytes = sibling == null ? new AtomicLong() : sibling.urgentBytes;
        this.keptBytes = sibling == null ? new AtomicLong() : sibling.keptBytes;
        this.waitingBytes = sibling == null ? new AtomicLong() : sibling.waitingBytes;
    }

    /** Adds it beyond the limit; see {@code PeerLink.offerBatch}. */
    public void add(ReliableMessage message) {
        if (!closed) {
            keptBytes.addAndGet(message.costBytes());
            queue.add(message);
        }
    }

    /** False if it is not taken: too much waits, or the peer was given up. */
    public boolean offer(ReliableMessage message) {
        int cost = message.costBytes();
        if (closed || !admit(keptBytes, cost, settings.keptBytesMax())) {
            return false;
        }
        queue.add(message);
        return true;
    }

    /** False if it is not taken: the peer is down, or too much waits. */
    public boolean offerLossy(Outgoing message) {
        int cost = message.costBytes();
        if (!up || !admit(budget(message), cost, settings.lossyBytesMax())) {
            return false;
        }
        boolean overtakes =
                isUrgent(message) && message.body().length < PartFrame.Cutter.PART_BYTES;
        Queue<Outgoing> lane = isBulk(message) ? bulk : urgent;
        (overtakes ? lane : queue).add(message);
        return true;
    }

    private AtomicLong budget(Outgoing message) {
        if (!isUrgent(message)) {
            return waitingBytes;
        }
        return isBulk(message) ? bulkBytes : urgentBytes;
    }

    private static boolean isBulk(Outgoing message) {
        return message.body().length > LinkSettings.FRAME_BYTES;
    }

    private static boolean isUrgent(Outgoing message) {
        return message instanceof Outgoing.Lossy lossy && lossy.urgent();
    }

    public boolean isUp() {
        return up;
    }

    /** Whether a message of any size and class would be taken now. */
    public boolean hasRoom() {
        return up
                && keptBytes.get() <= settings.keptBytesMax() / 2
                && waitingBytes.get() <= settings.lossyBytesMax() / 2;
    }

    public boolean isClosed() {
        return closed;
    }

    public long keptBytes() {
        return keptBytes.get();
    }

    public long waitingBytes() {
        return waitingBytes.get() + urgentBytes.get() + bulkBytes.get();
    }

    public boolean congested() {
        return keptBytes.get() >= settings.congestedBytes();
    }

    /** Whether the caller should have it drained: there is something, and nobody else does. */
    public boolean asksForDrain() {
        return !blocked
                && !(queue.isEmpty() && urgent.isEmpty() && bulk.isEmpty())
                && drainAsked.compareAndSet(false, true);
    }

    /** Removes the next message that waits its turn. On the links' loop. */
    @Nullable Outgoing poll() {
        return release(queue.poll());
    }

    /** Removes the next message that overtakes the others. On the links' loop. */
    @Nullable Outgoing pollUrgent() {
        Outgoing small = urgent.poll();
        return release(small == null ? bulk.poll() : small);
    }

    /** Reliable messages count until they are {@link #freed}. */
    private @Nullable Outgoing release(@Nullable Outgoing message) {
        if (message != null && !(message instanceof ReliableMessage)) {
            budget(message).addAndGet(-message.costBytes());
        }
        return message;
    }

    /** What comes from now on is not in this drain for sure. On the links' loop. */
    void drainBegins() {
        drainAsked.set(false);
    }

    /** Kept messages have left. On the links' loop. */
    void freed(long bytes) {
        keptBytes.addAndGet(-bytes);
    }

    /** On the links' loop. */
    void setUp(boolean nowUp) {
        up = nowUp;
        blocked = !nowUp;
    }

    /** On the links' loop. */
    void setBlocked(boolean nowBlocked) {
        blocked = nowBlocked;
    }

    /** Takes nothing any more. On the links' loop. */
    void close() {
        closed = true;
        setUp(false);
    }

    /**
     * A large body is taken while half of the bound is free, so that a small one shuts out none.
     */
    private static boolean admit(AtomicLong bytes, int cost, long max) {
        long sum = bytes.addAndGet(cost);
        if (sum > max && sum - cost > max / 2) {
            bytes.addAndGet(-cost);
            return false;
        }
        return true;
    }
}
