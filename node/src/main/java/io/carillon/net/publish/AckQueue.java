package io.carillon.net.publish;

import io.carillon.loop.AnyThread;
import io.carillon.loop.ThreadLoop;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.loop.EventLoopDelivery;
import io.carillon.net.loop.Timeouts;
import io.carillon.session.PublishOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The acknowledgements that a client is waiting for. Outcomes arrive in any order and on any
 * thread, but PUBACK and PUBREC are sent in the order of the PUBLISH packets [MQTT-4.6.0-2]
 * [MQTT-4.6.0-3] [MQTT3-4.6.0-2] [MQTT3-4.6.0-3]. Bounded by the Receive Maximum.
 */
final class AckQueue extends Timeouts.Entry {
    /** Writes the acknowledgements. Called on the event loop. */
    interface Sink {
        void acknowledge(int packetId, QoS qos, String topic, PublishOutcome outcome);

        /** An outcome has not arrived within the timeout. Called on the event loop. */
        void overdue();

        /** Whether the client resends rejected messages in order. Any thread. */
        boolean resends();
    }

    private static final int INITIAL_CAPACITY = 4;
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final EventLoopDelivery deliveryLoop;
    private final Sink sink;
    private final long timeoutMillis;
    private final Deque<PendingAck> pending = new ArrayDeque<>(INITIAL_CAPACITY);
    private final AtomicBoolean woken = new AtomicBoolean();

    private @Nullable PendingAck watched;
    private volatile boolean cleared;
    private volatile @Nullable PendingAck unsent;

    // The one acknowledgement that is being timed. Timing runs only while {@link #isSlow} is being
    // called.
    private @Nullable PendingAck timed;
    private long timedSinceNanos;
    private boolean wasSlow;

    AckQueue(EventLoopDelivery deliveryLoop, Sink sink, long timeoutMillis) {
        this.deliveryLoop = deliveryLoop;
        this.sink = sink;
        this.timeoutMillis = timeoutMillis;
    }

    /** Acknowledges a PUBLISH whose outcome is known, after all earlier ones. */
    void answer(int packetId, QoS qos, String topic, PublishOutcome outcome) {
        if (pending.isEmpty()) {
            sink.acknowledge(packetId, qos, topic, outcome);
        } else {
            PendingAck ack = new PendingAck(this, packetId, qos, topic);
            pending.add(ack);
            ack.done(outcome);
        }
    }

    /**
     * Acknowledges a PUBLISH once it has an outcome, which may already have arrived during routing.
     */
    void await(PendingAck ack) {
        pending.add(ack);
        watch();
        if (ack.outcome() != null) {
            drain();
        }
    }

    /**
     * Times the oldest acknowledgement on the timer wheel. A timer of the loop itself would wake it
     * once more for each sparse message.
     */
    private void watch() {
        if (watched == null) {
            watched = pending.peek();
            deliveryLoop.timeouts().set(this, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        }
    }

    @SuppressWarnings(
            "ReferenceEquality") // identity with the acknowledgement that was first before
    @Override
    protected void timedOut() {
        PendingAck first = pending.peek();
        boolean overdue = first != null && first == watched;
        watched = null;
        if (overdue) {
            sink.overdue();
        } else if (first != null) {
            watch();
        }
    }

    /** Whether the client has several messages in flight, and its acknowledgements take long. */
    boolean isSlow() {
        if (timed == null) {
            timed = pending.peekLast();
            timedSinceNanos = nowNanos();
        }
        return pending.size() > 1 && (wasSlow || isTimedSlow());
    }

    private boolean isTimedSlow() {
        return nowNanos() - timedSinceNanos > SLOW_NANOS;
    }

    private long nowNanos() {
        return deliveryLoop.loop().ticker().nanoTime();
    }

    int size() {
        return pending.size();
    }

    /** True if a PUBLISH with that packet identifier and QoS has no outcome yet. */
    boolean isPending(int packetId, QoS qos) {
        for (PendingAck ack : pending) {
            if (ack.packetId() == packetId && ack.qos() == qos) {
                return true;
            }
        }
        return false;
    }

    @AnyThread
    void notSent(PendingAck ack) {
        if (unsent == null && sink.resends()) {
            unsent = ack;
        }
    }

    @AnyThread
    boolean hasUnsentBesides(PendingAck ack) {
        PendingAck first = unsent;
        return first != null && !first.equals(ack);
    }

    /** The client has begun to resend on this connection. */
    void resending() {
        unsent = null;
    }

    /** Called when an outcome has arrived. */
    @AnyThread
    void advance() {
        if (deliveryLoop.loop().inEventLoop()) {
            drain();
        } else if (woken.compareAndSet(false, true)) {
            // One commit yields many outcomes. A loop woken by the first would write only a few at
            // a time.
            ThreadLoop.afterTask(() -> deliveryLoop.post(this::wake));
        }
    }

    private void wake() {
        woken.set(false);
        drain();
    }

    /** Discards all pending acknowledgements when the connection closes. */
    void clear() {
        cleared = true;
        pending.clear();
        deliveryLoop.timeouts().clear(this);
    }

    /** Returns true once the connection is closed. Thread-safe. */
    boolean isCleared() {
        return cleared;
    }

    private void drain() {
        for (PendingAck first = pending.peek(); first != null; first = pending.peek()) {
            PublishOutcome outcome = first.outcome();
            if (outcome == null) {
                return;
            }
            pending.remove();
            if (first.equals(timed)) {
                timed = null;
                wasSlow = isTimedSlow();
            }
            sink.acknowledge(first.packetId(), first.qos(), first.topic(), outcome);
        }
    }
}
