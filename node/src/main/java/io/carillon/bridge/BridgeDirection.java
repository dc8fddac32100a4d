package io.carillon.bridge;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.BridgeGreeting;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.session.PublishOutcome.Dropped;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One way over a bridge: messages of one broker, published at the other under the same packet
 * identifier.
 *
 * <pre>
 *   from ── PUBLISH 7 ──▶ │ ── PUBLISH 7 ──▶ to
 *   from ◀── PUBACK 7 ─── │ ◀── PUBACK 7 ─── to
 * </pre>
 *
 * <p>So a broker's message is acknowledged when the other one has it, and not before; what was
 * under way when a connection or this node was lost comes again under its identifier, and at QoS 2
 * the broker that has it already knows that. A message that can never pass is acknowledged once it
 * is a dead letter.
 */
@OnEventLoop
final class BridgeDirection implements RetryWindow.Output {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.bridge");

    private static final Message IN_QUEUE = Message.of(Topic.of("$queued"), new byte[0]);

    /** The two connections, as one direction sees them. */
    interface Ends {
        MqttClient from();

        MqttClient to();

        boolean isIncoming();

        /**
         * Runs {@code stored} once the dead letter is durable. False if the bridge stores nothing.
         *
         * @param full runs if the dead-letter queue is full; null makes the bridge wait instead
         */
        boolean deadLetter(Publish packet, String reason, Runnable stored, @Nullable Runnable full);

        void later(long millis, Runnable task);

        void reconnect(String cause);

        /** Shows why messages are being retried; empty once they pass again. */
        void report(String problem);
    }

    private final String name;
    private final TopicMap topics;
    private final LoopMark mark;
    private final DirectionCounts counts;
    private final InstantSource clock;

    /** QoS 2 exchanges that the receiving broker has begun and not finished. */
    private final BitSet unfinished = new BitSet();

    /** Those of them that the sending broker has forgotten, and that are being finished for it. */
    private final BitSet forgotten = new BitSet();

    /** Messages of QoS 2 that the receiving broker takes at QoS 1 only. */
    private final BitSet lowered = new BitSet();

    private final RetryWindow window = new RetryWindow(this);
    private final RetainedSync retained = new RetainedSync();
    private @Nullable Ends ends;
    private boolean retrying;
    private boolean refusalLogged;
    private boolean remoteDropLogged;

    /**
     * A way without connections.
     *
     * @param name for the log
     */
    BridgeDirection(
            String name,
            TopicMap topics,
            LoopMark mark,
            DirectionCounts counts,
            InstantSource clock) {
        this.name = name;
        this.topics = topics;
        this.mark = mark;
        this.counts = counts;
        this.clock = clock;
    }

    /**
     * The brokers are connected.
     *
     * @param fresh whether the sending one has begun a new session: it will give identifiers to new
     *     messages that the receiving one still knows
     */
    void begin(Ends connected, boolean fresh) {
        ends = connected;
        retrying = window.lacksWitness();
        if (retrying) {
            later(
                    0,
                    () -> connected.report("retrying a message that keeps closing the connection"));
        }
        window.begin(fresh);
        MqttClient to = connected.to();
        lowered.clear();
        refusalLogged = false;
        remoteDropLogged = false;
        if (fresh) {
            forgotten.or(unfinished);
            unfinished.clear();
        }
        forgotten.stream().forEach(id -> to.write(new Pubrel(id)));
    }

    /** A message of the sending broker. */
    void publish(Publish packet) {
        if (!packet.dup() && unfinished.get(packet.packetId())) {
            // An operator skipped the identifier's last message, which the receiver may still know.
            ends().to().write(new Pubrel(packet.packetId()));
            forgotten.set(packet.packetId());
        }
        if (mark.isIn(packet.message().properties())) {
            counts.loops().increment();
            acknowledge(packet, ReasonCode.SUCCESS);
        } else {
            window.add(packet);
        }
    }

    RetainedSync retained() {
        return retained;
    }

    /** Sends what the link has room for. Returns false if it can take no more messages. */
    boolean drain() {
        window.drain();
        return !window.unsent().isFull();
    }

    @Override
    public boolean hasRoom() {
        return ends().isIncoming() || ends().to().hasRoom();
    }

    @Override
    public long nowMillis() {
        return ends().to().nowMillis();
    }

    @Override
    public CloseProbe.Wire wire() {
        return ends().to();
    }

    @Override
    public boolean send(Publish packet, boolean again) {
        MqttClient to = ends().to();
        Message message = packet.message();
        Topic topic = topics.rename(message.topic()).orElse(null);
        if (topic == null) {
            if (topics.matches(message.topic())) {
                deadLetter(packet, "its mapped topic is empty, too long or has too many levels");
            } else {
                drop(packet, "no topics line matches it any more");
            }
            return false;
        }
        if (message.expired(clock.millis()) && !packet.dup()) {
            acknowledge(packet, ReasonCode.SUCCESS);
            return false;
        }
        QoS qos = packet.qos().min(to.server().maximumQos());
        Publish renamed =
                new Publish(
                        new Message(
                                topic,
                                message.payload(),
                                to.version().hasProperties()
                                        ? mark.addTo(message.properties())
                                        : message.properties(),
                                message.expiresAtMillis()),
                        qos,
                        packet.retain() && to.server().retainAvailable(),
                        (again || packet.dup()) && qos.acknowledged(),
                        qos.acknowledged() ? packet.packetId() : 0);
        if (to.isClosed()) {
            return false; // not acknowledged, so it comes again
        } else if (!to.write(renamed)) {
            deadLetter(packet, "it exceeds the Maximum Packet Size of " + receiver());
            return false;
        } else if (!qos.acknowledged()) {
            if (packet.retain()) {
                retained.forwardedAtQos0(to.nowMillis());
            }
            counts.passed().increment();
            acknowledge(packet, ReasonCode.SUCCESS);
        } else if (qos != packet.qos()) {
            lowered.set(packet.packetId());
        } else if (qos == QoS.EXACTLY_ONCE) {
            unfinished.set(packet.packetId());
        }
        return qos.acknowledged();
    }

    /** The sending broker lets an identifier go. */
    void release(Pubrel packet) {
        window.released(packet.packetId());
        MqttClient to = ends().to();
        if (to.server().maximumQos() != QoS.EXACTLY_ONCE
                || !to.write(new Pubrel(packet.packetId()))) {
            ends().from().write(new Pubcomp(packet.packetId()));
        }
    }

    /** The receiving broker has answered. */
    void answer(Packet packet) {
        switch (packet) {
            case Puback(int id, ReasonCode reason, var text, _) -> {
                QoS qos = lowered.get(id) ? QoS.EXACTLY_ONCE : QoS.AT_LEAST_ONCE;
                lowered.clear(id);
                answer(id, qos, reason, text);
            }
            case Pubrec(int id, ReasonCode reason, var text, _) -> {
                if (!forgotten.get(id)) {
                    answer(id, QoS.EXACTLY_ONCE, reason, text);
                }
            }
            case Pubcomp(int id, _, _, _) -> {
                if (forgotten.get(id)) {
                    forgotten.clear(id);
                } else {
                    unfinished.clear(id);
                    ends().from().write(new Pubcomp(id));
                }
            }
            default -> throw new IllegalArgumentException("not an acknowledgement: " + packet);
        }
    }

    private void answer(int id, QoS qos, ReasonCode reason, @Nullable String text) {
        if (!reason.isError()) {
            counts.passed().increment();
            settle(id, qos, ReasonCode.SUCCESS);
            return;
        }
        String cause =
                receiver() + " rejected it: " + reason + (text == null ? "" : " (" + text + ")");
        if (reason == ReasonCode.QUOTA_EXCEEDED && ends().isIncoming()) {
            // A subscriber's overflow policy, as for any publisher; the others have the message.
            refused("dropped for a subscriber", cause);
            settle(id, qos, reason);
            return;
        }
        if (reason == ReasonCode.QUOTA_EXCEEDED
                && Dropped.NOT_RETAINED.equals(text)
                && window.forget(id)) {
            // Subscribers have it, so it is not worth stopping the bridge for.
            Publish packet = new Publish(IN_QUEUE, qos, false, false, id);
            deadLetter(packet, cause, () -> drop(packet, cause));
            return;
        }
        if (reason == ReasonCode.QUOTA_EXCEEDED && isToCarillon()) {
            // A full receiver there. A replayed dead letter would reach the others twice.
            logRemoteDrop(text);
            answer(id, qos, ReasonCode.SUCCESS, null);
            return;
        }
        Failure failure = Failure.ofAcknowledgement(reason, isToCarillon());
        if (failure != Failure.FINAL) {
            retrying = true;
            ends().report("retrying a message, because " + cause);
        }
        if (failure == Failure.FINAL && !ends().isIncoming() && window.forget(id)) {
            // The queue has the message, so no copy is needed.
            deadLetter(new Publish(IN_QUEUE, qos, false, false, id), cause);
        } else {
            window.rejected(id, failure, cause);
        }
    }

    private void logRemoteDrop(@Nullable String text) {
        if (!remoteDropLogged) {
            remoteDropLogged = true;
            LOG.warn(
                    "bridge {}: the remote broker delivered a message, but dropped it for a full receiver ({}); check its queues; logged once per connection",
                    name,
                    Objects.requireNonNullElse(text, "quota exceeded"));
        }
    }

    private void settle(int id, QoS qos, ReasonCode reason) {
        acknowledge(id, qos, reason);
        recovered();
        window.accepted(id);
    }

    private void recovered() {
        if (retrying) {
            retrying = false;
            ends().report("");
        }
    }

    /** The receiving broker has ended the connection; see {@link RetryWindow#ended}. */
    long lost(@Nullable ReasonCode reason, String cause) {
        boolean pipeClosed = reason == null && ends().isIncoming();
        return end(
                pipeClosed ? Failure.TEMPORARY : Failure.ofDisconnect(reason, isToCarillon()),
                cause);
    }

    RetryWindow window() {
        return window;
    }

    /** The connections have ended, through no fault of a message. */
    void end() {
        end(Failure.TEMPORARY, "");
    }

    private long end(Failure failure, String cause) {
        if (ends != null
                && retained.ended(ends.to().nowMillis(), window.unsent().hasRetainedQos0())) {
            LOG.warn(
                    "bridge {}: the connection ended while retained QoS 0 messages were on their way to {}; sending them again once a connection has lasted {} s",
                    name,
                    receiver(),
                    retained.postponedMillis() / 1_000);
        }
        return window.ended(failure, cause);
    }

    @Override
    public void deadLetter(Publish packet, String reason) {
        deadLetter(packet, reason, null);
    }

    private void deadLetter(Publish packet, String reason, @Nullable Runnable full) {
        recovered();
        MqttClient from = ends().from();
        Runnable stored =
                () -> {
                    refused(
                            "a dead letter (see carillonctl bridge dead-letters list " + name + ")",
                            reason);
                    if (!from.isClosed()) {
                        acknowledge(packet, ReasonCode.SUCCESS);
                    }
                };
        if (!packet.qos().acknowledged() || !ends().deadLetter(packet, reason, stored, full)) {
            drop(packet, reason);
        }
    }

    @Override
    public void later(long millis, Runnable task) {
        ends().later(millis, task);
    }

    @Override
    public void reconnect(String cause) {
        ends().reconnect(cause);
    }

    private void drop(Publish packet, String cause) {
        refused("dropped", cause);
        acknowledge(packet, ReasonCode.UNSPECIFIED_ERROR);
    }

    private void acknowledge(Publish packet, ReasonCode reason) {
        acknowledge(packet.packetId(), packet.qos(), reason);
    }

    /**
     * After a PUBREC without error comes PUBREL, which the receiving broker answers in any case.
     */
    private void acknowledge(int id, QoS qos, ReasonCode reason) {
        MqttClient from = ends().from();
        ReasonCode code = from.version().hasProperties() ? reason : ReasonCode.SUCCESS;
        switch (qos) {
            case AT_MOST_ONCE -> {}
            case AT_LEAST_ONCE -> from.write(new Puback(id, code));
            case EXACTLY_ONCE -> from.write(new Pubrec(id, code));
        }
        if (code.isError()) {
            unfinished.clear(id);
        }
    }

    private void refused(String fate, String cause) {
        counts.refused().increment();
        if (!refusalLogged) {
            refusalLogged = true;
            LOG.warn(
                    "bridge {}: a message is {}: {}; logged once per connection",
                    name,
                    fate,
                    cause);
        }
    }

    private boolean isToCarillon() {
        return ends().isIncoming() || BridgeGreeting.isIn(ends().to().server().userProperties());
    }

    private String receiver() {
        return ends().isIncoming() ? "this broker" : "the remote broker";
    }

    private Ends ends() {
        return Objects.requireNonNull(ends, "not connected");
    }
}
