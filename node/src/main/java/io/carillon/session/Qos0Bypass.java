package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.record.Queued;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes stored QoS 0 messages past those that wait for a full window, one page per commit. They are
 * sent once their removal is durable, because a crash must not repeat them.
 */
final class Qos0Bypass {
    private static final int PAGE_ENTRIES = 1_024;
    private static final long HELD_BYTES_MAX = 1 << 20;

    /**
     * Each run of removed messages enlarges the queue's progress row until the client passes it.
     */
    private static final int RUNS_MAX = 1_024;

    private static final long NOT_HOLDING = -1;

    private final Outbox queue;
    private final ReadAhead ready;
    private List<Publish> held = List.of();
    private long heldBytes;
    private long heldUntil = NOT_HOLDING;

    /** No QoS 0 message waits before this position. */
    private long nextSeq;

    private long runEndSeq;
    private int runs;

    Qos0Bypass(Outbox queue, ReadAhead ready) {
        this.queue = queue;
        this.ready = ready;
    }

    void skipTo(long seq) {
        nextSeq = Math.max(nextSeq, seq);
    }

    boolean isHolding() {
        return heldUntil != NOT_HOLDING;
    }

    void takePage(long nowMillis, Effects effects) {
        skipTo(Math.max(queue.sentSeq(), ready.nextSeq()));
        if (ready.nextSeq() >= runEndSeq) {
            runs = 0;
        }
        if (isHolding() || isComplete() || runs >= RUNS_MAX) {
            return;
        }
        List<Queued> page = queue.readPage(nextSeq, queue.qos0EndSeq(), PAGE_ENTRIES);
        nextSeq = page.isEmpty() ? queue.qos0EndSeq() : page.getLast().seq() + 1;
        held = new ArrayList<>();
        for (Queued entry : page) {
            Message message = entry.message();
            if (message != null && !entry.qos().acknowledged()) {
                runs += entry.seq() == runEndSeq ? 0 : 1;
                runEndSeq = entry.seq() + 1;
                ready.remove(entry.seq());
                queue.leave(
                        entry.seq(),
                        entry.bytes(),
                        take(entry, message, nowMillis, effects),
                        effects);
            }
        }
        heldUntil = queue.unsettle();
    }

    private QueueExit take(Queued entry, Message message, long nowMillis, Effects effects) {
        if (message.expired(nowMillis)) {
            effects.dropped(entry, DropListener.Cause.EXPIRED);
            return QueueExit.EXPIRED;
        }
        if (effects.isUnverified(entry) || effects.isForfeited(entry)) {
            effects.dropped(entry, DropListener.Cause.NOT_ALLOWED);
            return QueueExit.NOT_AUTHORIZED;
        }
        hold(OutboxSender.publish(entry, message, false, 0));
        return QueueExit.DELIVERED;
    }

    /** Keeps a new message out of the queue, or a steady flow would never leave it. */
    boolean follow(Publish packet) {
        boolean follows = isHolding() && isComplete() && heldBytes < HELD_BYTES_MAX;
        if (follows) {
            hold(packet);
        }
        return follows;
    }

    private void hold(Publish packet) {
        held.add(packet);
        heldBytes += packet.message().bytes();
    }

    private boolean isComplete() {
        return nextSeq >= queue.qos0EndSeq();
    }

    void release(Effects effects) {
        if (isHolding() && queue.isSettled(heldUntil)) {
            held.forEach(effects::send);
            held = List.of();
            heldBytes = 0;
            heldUntil = NOT_HOLDING;
            if (isComplete()) {
                queue.qos0Bypassed();
            }
        }
    }
}
