package io.carillon.session;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The QoS 1 and 2 messages that wait to be sent to one client, in order and within limits. */
final class TransientQueue {
    private static final int INITIAL_CAPACITY = 4;

    private final QueueLimits limits;
    private final DropListener drops;
    private final QueueAccount account;
    private @Nullable ArrayDeque<Delivery> waiting;
    private long bytes;
    private long polled;

    TransientQueue(QueueLimits limits, DropListener drops, QueueAccount account) {
        this.account = account;
        this.limits = limits;
        this.drops = drops;
    }

    QueueLimits limits() {
        return limits;
    }

    int size() {
        return waiting == null ? 0 : waiting.size();
    }

    long polled() {
        return polled;
    }

    long bytes() {
        return bytes;
    }

    void add(Delivery delivery) {
        int size = delivery.message().bytes();
        if (!makeRoom(size)) {
            drops.dropped(delivery, DropListener.Cause.QUEUE_FULL);
            return;
        }
        if (waiting == null) {
            waiting = new ArrayDeque<>(INITIAL_CAPACITY);
        }
        waiting.add(delivery);
        bytes += size;
        account.added(delivery.message(), size() == 1);
    }

    @Nullable Delivery poll() {
        Delivery first = waiting == null ? null : waiting.poll();
        if (first != null) {
            polled++;
            bytes -= first.message().bytes();
            account.removed(first.message(), size() == 0);
        }
        return first;
    }

    /** Without a drop policy, an empty queue takes a message of any size. */
    boolean isFullFor(int size) {
        QueueLimits.Overflow overflow = limits.overflow();
        boolean limitsBytes = !overflow.borrows() && (size() > 0 || overflow.dropConfigured());
        return size() >= limits.messagesMax() || (limitsBytes && bytes + size > limits.bytesMax());
    }

    private boolean makeRoom(int size) {
        if (size > limits.bytesMax() && isFullFor(size)) {
            return false; // it is not worth the whole queue
        }
        while (isFullFor(size)) {
            Delivery oldest = limits.dropOldest() ? poll() : null;
            if (oldest == null) {
                return false;
            }
            drops.dropped(oldest, DropListener.Cause.QUEUE_FULL);
        }
        return true;
    }
}
