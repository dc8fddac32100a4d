package io.carillon.session;

import io.carillon.mqtt.packet.Publish;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds messages until the drop of older ones is durable: after a crash, those would return and
 * arrive out of order. Held messages count as in flight, so a queue that keeps overflowing still
 * sends one batch per commit.
 */
final class DropBarrier {
    private static final long BYTES_MAX = 1 << 20;

    private final Outbox queue;
    private final List<Publish> held = new ArrayList<>();
    private long heldBytes;
    private long heldUntil;
    private long droppedAt;

    DropBarrier(Outbox queue) {
        this.queue = queue;
    }

    void dropped() {
        droppedAt = queue.doneEver();
    }

    /** False if the message may be sent now. */
    boolean hold(Publish packet) {
        if (held.isEmpty() && (packet.dup() || queue.isSettled(droppedAt))) {
            return false;
        }
        held.add(packet);
        heldBytes += packet.message().bytes();
        heldUntil = droppedAt;
        return true;
    }

    /** Sends the held messages; false if they still have to wait. */
    boolean release(Effects effects) {
        if (queue.isSettled(heldUntil)) {
            held.forEach(effects::send);
            held.clear();
            heldBytes = 0;
        }
        return held.isEmpty();
    }

    boolean isHolding() {
        return !held.isEmpty();
    }

    boolean isFull() {
        return heldBytes >= BYTES_MAX;
    }
}
