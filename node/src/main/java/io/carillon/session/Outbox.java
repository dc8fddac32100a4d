package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.Queued;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a durable session and the window of its messages in flight. Messages are stored by
 * records and kept in memory only while the client is connected and soon to get them: what is
 * further back is read in pages.
 *
 * <p>Places ({@code seq}) grow without end and give the packet identifiers, so sending a message
 * changes nothing that must be stored. In order of places: in flight, {@code ready}, on disk only.
 */
public final class Outbox {
    private static final long PURGE_BYTES = 256 * 1024;

    /** Messages that are done with, but not durably so, while further ones are sent. */
    static final int UNSETTLED_MAX = 256;

    private final long session;
    private final QueueStore store;
    private QueueLimits limits;

    // For the session.
    private boolean loaded;
    private boolean crashed;
    private long headSeq;
    private long nextSeq;
    private long committedSeq;
    private long sentSeq;
    private long messages;
    private long bytes;
    private long bytesEver;

    /** No message that may be dropped stands below this place. */
    private long droppedSeq;

    /** The last place that was given to a QoS 0 message, or -1. */
    private long lastQos0Seq = -1;

    private long doneEver;
    private long settledEver;

    // For the attachment.
    private boolean attached;
    private int window;
    private final ReadAhead ready;
    private final LinkedHashMap<Integer, Sent> inflight = new LinkedHashMap<>();

    /**
     * The queue of a session.
     *
     * @param sentSeq what the session's row says
     * @param crashed true if the row says that a client was connected: more may have been sent
     *     then, though never behind so many of the messages that are stored
     */
    Outbox(long session, QueueStore store, QueueLimits limits, long sentSeq, boolean crashed) {
        this.session = session;
        this.store = store;
        this.limits = limits;
        this.ready = new ReadAhead(session, store);
        this.sentSeq = sentSeq;
        this.nextSeq = sentSeq;
        this.crashed = crashed;
    }

    /** The queue of a session that is new: nothing is stored of it. */
    Outbox(long session, QueueStore store, QueueLimits limits) {
        this.session = session;
        this.store = store;
        this.limits = limits;
        this.ready = new ReadAhead(session, store);
        this.loaded = true;
    }

    /** Messages below this place may have been sent. */
    public long sentSeq() {
        if (crashed) {
            load();
        }
        return sentSeq;
    }

    /**
     * Messages that wait, those in flight included; only known once something asked for the queue.
     */
    public long messages() {
        return messages;
    }

    /** True if the client gets no more until it has acknowledged a message. */
    public boolean isWindowFull() {
        return attached && !hasWindow();
    }

    public int inflight() {
        return inflight.size();
    }

    /** What waits, those in flight included. */
    public QueueSize size() {
        load();
        return new QueueSize(messages, bytes, inflight.size());
    }

    /** Whether something asked for the queue. */
    public boolean isLoaded() {
        return loaded;
    }

    /** The place of the oldest message that waits, or nearly so. */
    public long oldestSeq() {
        return attached ? firstSeq() : Math.max(headSeq, droppedSeq);
    }

    /** The place that the next message gets. */
    public long nextSeq() {
        return nextSeq;
    }

    /** True if a retained message or another can be added without dropping one. */
    public boolean hasRoom() {
        load();
        return messages < limits.messagesMax() / 2 + 1 && bytes < limits.bytesMax() / 2 + 1;
    }

    /**
     * Gives a message its place.
     *
     * @return null if the queue is full and its policy refuses new messages
     */
    public @Nullable Queued offer(
            Message message,
            QoS qos,
            boolean retain,
            int[] subscriptionIdentifiers,
            @Nullable String sharedFilter,
            Effects effects) {
        load();
        int size = message.bytes();
        if (size > limits.bytesMax()) {
            return null; // no room can be made for it
        }
        while (lacksRoom(size)) {
            if (!limits.dropOldest() || !dropOldest(effects)) {
                return null;
            }
        }
        return append(message, qos, retain, subscriptionIdentifiers, sharedFilter);
    }

    /** Gives a message its position regardless of the limits, and evicts nothing. */
    public Queued append(
            Message message,
            QoS qos,
            boolean retain,
            int[] subscriptionIdentifiers,
            @Nullable String sharedFilter) {
        load();
        int size = message.bytes();
        Queued queued =
                new Queued(
                        nextSeq++,
                        qos,
                        retain,
                        subscriptionIdentifiers,
                        sharedFilter,
                        message,
                        bytesEver);
        messages++;
        bytes += size;
        bytesEver += size;
        if (!qos.acknowledged()) {
            lastQos0Seq = queued.seq();
        }
        if (attached) {
            ready.offer(queued);
        }
        return queued;
    }

    /** True if there is no room for so many bytes: another message goes, or the new one. */
    public boolean isFullFor(int size) {
        load();
        return lacksRoom(size);
    }

    private boolean lacksRoom(int size) {
        return messages >= limits.messagesMax() || bytes + size > limits.bytesMax();
    }

    /** True while a QoS 0 message waits here: another must not overtake it [MQTT-4.6.0-5]. */
    public boolean holdsQos0() {
        load();
        return lastQos0Seq >= sentSeq;
    }

    /** How many messages are done with, ever; for {@link #settled}. */
    public long doneEver() {
        return doneEver;
    }

    /** True if some are done with, and not durably so. */
    public boolean isUnsettled() {
        return settledEver < doneEver;
    }

    /** So many messages are durably done with. */
    public void settled(long done) {
        settledEver = Math.max(settledEver, done);
    }

    /** The message at this place, and all before it, are durable. */
    public void committed(long seq) {
        committedSeq = Math.max(committedSeq, seq + 1);
    }

    /** A client is there that takes so many messages at once. */
    void attach(int receiveMaximum) {
        load();
        detach();
        attached = true;
        store.attached(session, true);
        window = Math.min(receiveMaximum, limits.inflightMax());
        ready.reset(headSeq);
    }

    /** The client is gone: what was read is forgotten, it stays stored. */
    void detach() {
        if (attached) {
            headSeq = firstSeq();
            store.attached(session, false);
        }
        attached = false;
        ready.reset(headSeq);
        inflight.clear();
    }

    /**
     * Sends what the window has room for: after a new attachment, first what may have been sent
     * before, in its order and under its packet identifiers [MQTT-4.4.0-1] [MQTT3-4.4.0-1]
     * [MQTT-4.6.0-1] [MQTT3-4.6.0-1], then the rest [MQTT-4.6.0-5] [MQTT-4.6.0-6] [MQTT3-4.6.0-5]
     * [MQTT3-4.6.0-6]. Nothing is sent again while the connection lasts.
     */
    public void sendQueued(long nowMillis, Effects effects) {
        // [MQTT-3.3.4-9] [MQTT-4.9.0-2]: never more in flight than the client's receive maximum.
        while (attached && hasWindow() && !effects.congested()) {
            if (ready.isEmpty() && !ready.readPage(committedSeq)) {
                return;
            }
            Queued next = ready.first();
            if (next.seq() >= committedSeq || inflight.containsKey(next.packetId())) {
                return;
            }
            ready.removeFirst();
            send(next, nowMillis, effects);
        }
    }

    /** Leaves to the store what was read ahead: it is read again when it can be sent. */
    public void forgetReadAhead() {
        ready.forget();
    }

    /**
     * What is sent must stand among the first places of the queue if the node crashes now: so the
     * window is one of messages that are stored, too.
     */
    private boolean hasWindow() {
        return inflight.size() < window && doneEver - settledEver < UNSETTLED_MAX;
    }

    private void send(Queued next, long nowMillis, Effects effects) {
        Message message = next.message();
        if (message == null) {
            inflight.put(next.packetId(), Sent.of(next));
            effects.send(new Pubrel(next.packetId()));
            return;
        }
        boolean again = next.seq() < sentSeq;
        // What was sent is completed, expired or not [MQTT-4.3.3-7] [MQTT-4.3.3-13].
        if (!again && message.expired(nowMillis)) {
            effects.dropped(next, DropListener.Cause.EXPIRED);
            leave(next.seq(), next.bytes(), QueueExit.EXPIRED, effects); // [MQTT-3.3.2-5]
            return;
        }
        sentSeq = Math.max(sentSeq, next.seq() + 1);
        if (!next.qos().acknowledged()) {
            if (!again) { // at most once
                effects.send(publish(next, message, false, 0));
            }
            leave(
                    next.seq(),
                    next.bytes(),
                    again ? QueueExit.AT_MOST_ONCE : QueueExit.DELIVERED,
                    effects);
            return;
        }
        inflight.put(next.packetId(), Sent.of(next));
        effects.send(
                publish(next, message, again, next.packetId())); // [MQTT-3.3.1-1] [MQTT3-3.3.1-1]
    }

    /** DUP says what became of this copy, not of the publisher's [MQTT-3.3.1-3] [MQTT3-3.3.1-3]. */
    private static Publish publish(Queued queued, Message message, boolean dup, int packetId) {
        return new Publish(
                message,
                queued.qos(),
                queued.retain(),
                dup,
                packetId,
                queued.subscriptionIdentifiers(),
                0);
    }

    /** PUBACK, also one with an error: the message is done with [MQTT-4.3.2-5]. */
    void puback(Puback packet, Effects effects) {
        Sent sent = inflight.get(packet.packetId());
        if (sent == null) {
            return; // of an exchange that is over
        }
        if (sent.qos() != QoS.AT_LEAST_ONCE) {
            effects.violation(ReasonCode.PROTOCOL_ERROR, "PUBACK for a QoS 2 message");
            return;
        }
        inflight.remove(packet.packetId());
        leave(
                sent.seq(),
                sent.bytes(),
                packet.reason().isError() ? QueueExit.REJECTED : QueueExit.DELIVERED,
                effects);
    }

    /**
     * PUBREC: the client has the message; only PUBREL may follow, never PUBLISH [MQTT-4.3.3-5]
     * [MQTT-4.3.3-6].
     */
    void pubrec(Pubrec packet, Effects effects) {
        int packetId = packet.packetId();
        Sent sent = inflight.get(packetId);
        if (sent == null) {
            if (!packet.reason().isError()) {
                effects.send(new Pubrel(packetId, ReasonCode.PACKET_IDENTIFIER_NOT_FOUND));
            }
            return;
        }
        if (sent.qos() != QoS.EXACTLY_ONCE) {
            effects.violation(ReasonCode.PROTOCOL_ERROR, "PUBREC for a QoS 1 message");
            return;
        }
        if (packet.reason().isError()) {
            inflight.remove(packetId);
            leave(sent.seq(), sent.bytes(), QueueExit.REJECTED, effects);
            return;
        }
        if (!sent.released()) {
            Sent released = sent.release();
            inflight.put(packetId, released);
            bytes -= sent.bytes();
            effects.released(session, sent.seq());
        }
        effects.sendAfterCommit(new Pubrel(packetId)); // [MQTT-4.3.3-4]
    }

    /** PUBCOMP: the exchange is over and the packet identifier free. */
    void pubcomp(Pubcomp packet, Effects effects) {
        Sent sent = inflight.get(packet.packetId());
        if (sent == null) {
            return;
        }
        if (!sent.released()) {
            effects.violation(ReasonCode.PROTOCOL_ERROR, "PUBCOMP before PUBREC");
            return;
        }
        inflight.remove(packet.packetId());
        leave(sent.seq(), sent.bytes(), QueueExit.DELIVERED, effects);
    }

    /**
     * What another member of a shared subscription may get instead, once the session has ended: QoS
     * 1 messages, and QoS 2 messages that were never sent [MQTT-4.8.2-5]. As long as the session is
     * there, all stays with it [MQTT-4.8.2-4].
     */
    public boolean mayGoToAnother(Queued queued) {
        return queued.sharedFilter() != null
                && !queued.released()
                && (queued.qos() == QoS.AT_LEAST_ONCE || queued.seq() >= sentSeq());
    }

    /** Reads the message in flight under a packet identifier; empty if there is none. */
    public List<Queued> readInFlight(int packetId) {
        Sent sent = inflight.get(packetId);
        return sent == null
                ? List.of()
                : store.read(session, sent.seq(), sent.seq() + 1, 1, Long.MAX_VALUE);
    }

    /** Durable messages from a place on, for a reader that is not attached. They stay queued. */
    public List<Queued> peek(long fromSeq, int entriesMax, long bytesMax) {
        load();
        store.attached(session, true); // their chunks are needed again when they are passed on
        long from = Math.max(fromSeq, oldestSeq());
        return from >= committedSeq
                ? List.of()
                : store.read(session, from, committedSeq, entriesMax, bytesMax);
    }

    /** How many messages {@link #peek} can find. */
    public long readable() {
        load();
        return Math.max(0, committedSeq - oldestSeq());
    }

    /** The oldest messages are done with, unless they were dropped meanwhile. */
    public void passedOn(List<Queued> oldest, QueueExit exit, Effects effects) {
        for (Queued queued : oldest) {
            if (queued.seq() >= oldestSeq()) {
                droppedSeq = queued.seq() + 1;
                leave(queued.seq(), queued.bytes(), exit, effects);
            }
        }
    }

    /** Removes a message, just read from the store, from anywhere in a queue that has no client. */
    public void remove(Queued queued, QueueExit exit, Effects effects) {
        load();
        leave(queued.seq(), queued.bytes(), exit, effects);
    }

    /** All messages below this place were removed. */
    public void removedBelow(long seq) {
        droppedSeq = Math.max(droppedSeq, seq);
    }

    /** True from nine tenths of a limit on. */
    public boolean isCrowded() {
        load();
        return messages > limits.messagesMax() * 0.9 || bytes > limits.bytesMax() * 0.9;
    }

    public QueueLimits limits() {
        return limits;
    }

    /** Applies to later offers; nothing is evicted now. */
    public void setLimits(QueueLimits limits) {
        if (crashed) {
            load(); // the former window bounds what may have been sent
        }
        this.limits = limits;
    }

    /** The first place that may still be stored. */
    private long firstSeq() {
        if (!inflight.isEmpty()) {
            return inflight.values().iterator().next().seq();
        }
        return ready.isEmpty() ? ready.endSeq() : ready.first().seq();
    }

    /** The place behind the last message. */
    public long endSeq() {
        load();
        return nextSeq;
    }

    /**
     * Drops messages that were not sent, from the oldest on, and none from a place on.
     *
     * @param max how many at most
     * @return how many; fewer than the most only if no more are left
     */
    public int purge(long endSeq, int max, Effects effects) {
        return removeUnsent(endSeq, max, QueueExit.PURGED, effects);
    }

    /** Like {@link #purge}, with another exit. */
    public int removeUnsent(long endSeq, int max, QueueExit exit, Effects effects) {
        load();
        int dropped = 0;
        while (dropped < max) {
            List<Queued> page = takeUnsent(endSeq, max - dropped);
            if (page.isEmpty()) {
                break;
            }
            for (Queued queued : page) {
                droppedSeq = queued.seq() + 1;
                leave(queued.seq(), queued.bytes(), exit, effects);
            }
            dropped += page.size();
        }
        return dropped;
    }

    /** Messages that were not sent: first those in memory, which are no longer there then. */
    private List<Queued> takeUnsent(long endSeq, int max) {
        List<Queued> unsent = ready.take(sentSeq, endSeq, max);
        return unsent.isEmpty() ? readUnsent(endSeq, max) : unsent;
    }

    private List<Queued> readUnsent(long endSeq, int max) {
        long from = Math.max(droppedSeq, Math.max(sentSeq, attached ? ready.endSeq() : headSeq));
        return from >= endSeq ? List.of() : store.read(session, from, endSeq, max, PURGE_BYTES);
    }

    /** Drops the oldest message that was not sent; false if there is none. */
    private boolean dropOldest(Effects effects) {
        Queued oldest = ready.take(sentSeq); // those to send again precede it
        if (oldest == null) {
            List<Queued> found = readUnsent(nextSeq, 1);
            if (found.isEmpty()) {
                return false;
            }
            oldest = found.getFirst();
        }
        droppedSeq = oldest.seq() + 1;
        effects.dropped(oldest, DropListener.Cause.QUEUE_FULL);
        leave(oldest.seq(), oldest.bytes(), QueueExit.QUEUE_FULL, effects);
        return true;
    }

    private void leave(long seq, int messageBytes, QueueExit exit, Effects effects) {
        doneEver++;
        messages--;
        bytes = messages == 0 ? 0 : Math.max(0, bytes - messageBytes);
        effects.left(session, seq, exit);
        if (inflight.isEmpty() && ready.isEmpty() && attached && ready.endSeq() == nextSeq) {
            messages = 0; // after a crash the count may include places that were done with
            bytes = 0;
        }
    }

    /**
     * Learns from the first and the last entry what waits: nothing is scanned, however long it is.
     */
    private void load() {
        if (loaded) {
            return;
        }
        QueueStore.End end = store.end(session);
        nextSeq = Math.max(nextSeq, end.seq());
        bytesEver = end.bytesEver();
        headSeq = nextSeq;
        List<Queued> first =
                end.messages() == 0 ? List.of() : store.read(session, 0, Long.MAX_VALUE, 1, 1);
        if (!first.isEmpty()) {
            headSeq = first.getFirst().seq();
            messages = end.messages();
            // Those in between that are done with are taken to have been of the same size. There
            // may be more of either than the limits say, which may have been higher before.
            double waiting = (double) messages / (nextSeq - headSeq);
            bytes = (long) (waiting * (bytesEver - first.getFirst().bytesBefore()));
            lastQos0Seq = nextSeq - 1; // it may be one
            if (crashed) {
                int sentMax = limits.inflightMax() + UNSETTLED_MAX;
                sentSeq = Math.max(sentSeq, store.placeBehind(session, sentMax));
            }
        }
        committedSeq = nextSeq;
        loaded = true;
    }
}
