package io.carillon.integration.bridge.forward;

import io.carillon.config.bridge.BridgeConfig;
import io.carillon.integration.bridge.client.AckWatch;
import io.carillon.integration.bridge.client.CloseProbe;
import io.carillon.integration.bridge.client.MqttClient;
import io.carillon.integration.bridge.topics.LoopMark;
import io.carillon.integration.bridge.topics.TopicMap;
import io.carillon.loop.OnEventLoop;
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
import io.carillon.shard.api.RetainedMarker;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One direction of a bridge: messages of one broker, published at the other under the same packet
 * identifier.
 *
 * <pre>
 *   from ── PUBLISH 7 ──▶ │ ── PUBLISH 7 ──▶ to
 *   from ◀── PUBACK 7 ─── │ ◀── PUBACK 7 ─── to
 * </pre>
 *
 * <p>So a message is acknowledged only once the other broker has it. After a lost connection or
 * node, the sender resends what was in flight under the same identifiers, by which the receiver
 * recognizes a QoS 2 duplicate. A message that can never pass is acknowledged once it is a dead
 * letter or dropped.
 */
@OnEventLoop
public final class BridgeDirection implements RetryWindow.Output {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.bridge");

    /** After a reconnect, the sending broker has resent its messages within this time. */
    private static final long IDLE_MILLIS = 5_000;

    /** How long rejections may last before a reconnect, which may find a better node or quota. */
    private static final long REJECTED_MILLIS_MAX = 60_000;

    private static final Message IN_QUEUE = Message.of(Topic.of("$queued"), new byte[0]);

    private final String name;
    private final TopicMap topics;
    private final LoopMark mark;
    private final DirectionCounts counts;
    private final InstantSource clock;

    private final Qos2Exchanges exchanges = new Qos2Exchanges();

    /** The QoS 2 messages that were sent at QoS 1, the receiving broker's maximum. */
    private final BitSet lowered = new BitSet();

    /**
     * The packet identifiers that were sent since the oldest unconfirmed retained QoS 0 value. The
     * value is true for such QoS 0 values.
     */
    private final LinkedHashMap<Integer, Boolean> unconfirmed = new LinkedHashMap<>();

    private final RetryWindow window = new RetryWindow(this);
    private final AckWatch acks = new AckWatch();
    private final Pace pace;
    private final Stall stall;
    private long settled;
    private boolean awaitsPace;
    private @Nullable DirectionEnds ends;
    private boolean retrying;
    private boolean refusalLogged;
    private boolean remoteDropLogged;

    public BridgeDirection(
            String name,
            TopicMap topics,
            LoopMark mark,
            BridgeConfig.Rate rate,
            DirectionCounts counts,
            InstantSource clock) {
        this.name = name;
        this.topics = topics;
        this.mark = mark;
        this.counts = counts;
        this.pace = new Pace(rate);
        this.stall = new Stall(counts.stalledMillis());
        this.clock = clock;
    }

    /**
     * Starts on new connections.
     *
     * @param fresh whether the sending broker has a new session, and so will reuse identifiers that
     *     the receiving broker still knows
     */
    public void begin(DirectionEnds connected, boolean fresh) {
        ends = connected;
        awaitsPace = false;
        acks.begin();
        unconfirmed.clear();
        retrying = !stall.describe().isEmpty();
        if (retrying) {
            later(0, () -> connected.report(stall.describe()));
        }
        window.begin(fresh);
        MqttClient to = connected.to();
        lowered.clear();
        refusalLogged = false;
        remoteDropLogged = false;
        exchanges.resume(fresh, to);
    }

    public void publish(Publish packet) {
        publish(packet, false);
    }

    /** With {@code mayReturn}, it also forwards a message that has passed this bridge before. */
    public void publish(Publish packet, boolean mayReturn) {
        exchanges.releaseIfReused(packet, ends().to());
        if (isOwn(RetainedMarker.CHANGED, packet)) {
            ends().requeueRetained(packet.message().topic(), () -> skip(packet));
        } else if (!mayReturn && mark.isIn(packet.message().properties())) {
            counts.loops().increment();
            skip(packet);
        } else {
            window.add(packet);
        }
    }

    /**
     * Returns true if the local broker has set the marker. A remote broker's subscription
     * identifiers are not markers.
     */
    private boolean isOwn(RetainedMarker marker, Publish packet) {
        return !ends().isIncoming() && marker.isOn(packet);
    }

    /** Acknowledges a message that the receiving broker does not need. */
    public void skip(Publish packet) {
        acknowledge(packet, ReasonCode.SUCCESS);
    }

    /** How many QoS 1 and 2 messages the bridge has acknowledged to the sending broker. */
    public long settled() {
        return settled;
    }

    /** Returns the number of messages that occupy the sending broker's in-flight window. */
    public int inFlight() {
        BitSet ids = exchanges.inFlight();
        window.pendingIds().forEach(ids::set);
        return ids.cardinality();
    }

    /**
     * Call periodically. Returns why the remote broker needs a new connection, or null.
     *
     * @param upMillis the age of this one
     */
    public @Nullable String checkProgress(long upMillis) {
        if (window.pendingIds().isEmpty() && upMillis > IDLE_MILLIS) {
            recovered(); // an operator may have skipped the message
        }
        if (ends().isIncoming()) {
            return null;
        }
        long waited = acks.poll(ends().to(), isToCarillon());
        if (waited > 0) {
            String cause =
                    receiver() + " did not acknowledge a message within " + waited / 1_000 + " s";
            stall.failed(cause, nowMillis() - waited);
            return cause + "; if it limits the rate, set bridges." + name + ".publishRate";
        }
        return Math.min(upMillis, stall.millis()) >= REJECTED_MILLIS_MAX && window.isRejecting()
                ? stall.describe()
                : null;
    }

    /** Sends what the link has room for. Returns false if it can take no more messages. */
    public boolean drain() {
        window.drain();
        return !window.unsent().isFull();
    }

    @Override
    public boolean hasRoom() {
        return ends().isIncoming() || ends().to().hasRoom();
    }

    @Override
    public boolean isDue() {
        long millis = pace.waitMillis(nowMillis());
        if (millis > 0 && !awaitsPace) {
            awaitsPace = true;
            later(millis, () -> awaitsPace = false);
        }
        return millis == 0;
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
        boolean needsReceipt = isOwn(RetainedMarker.VALUE, packet);
        QoS qos = needsReceipt ? QoS.AT_MOST_ONCE : packet.qos().min(to.server().maximumQos());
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
        }
        pace.sent(renamed.message().bytes(), nowMillis());
        if (needsReceipt) {
            unconfirmed.put(packet.packetId(), true);
            to.afterRead(() -> confirmUpTo(packet.packetId()));
            return true;
        } else if (!qos.acknowledged()) {
            counts.passed().increment();
            acknowledge(packet, ReasonCode.SUCCESS);
            return false;
        } else if (qos != packet.qos()) {
            lowered.set(packet.packetId());
        } else if (qos == QoS.EXACTLY_ONCE) {
            exchanges.begin(packet.packetId());
        }
        acks.sent(packet.packetId(), nowMillis());
        if (!unconfirmed.isEmpty()) {
            unconfirmed.put(packet.packetId(), false);
        }
        return true;
    }

    /** The receiver has read that packet, and so the QoS 0 messages before it. */
    private void confirmUpTo(int id) {
        List<Integer> arrived = new ArrayList<>(0);
        while (unconfirmed.containsKey(id)) {
            Map.Entry<Integer, Boolean> oldest = unconfirmed.pollFirstEntry();
            if (oldest.getValue()) {
                arrived.add(oldest.getKey());
            }
        }
        for (int each : arrived) {
            window.stored(each);
            answer(each, QoS.AT_LEAST_ONCE, ReasonCode.SUCCESS, null);
        }
    }

    /** Forwards the sending broker's PUBREL. */
    public void release(Pubrel packet) {
        window.released(packet.packetId());
        exchanges.seen(packet.packetId());
        MqttClient to = ends().to();
        if (to.server().maximumQos() != QoS.EXACTLY_ONCE
                || !to.write(new Pubrel(packet.packetId()))) {
            ends().from().write(new Pubcomp(packet.packetId()));
        } else {
            acks.sent(packet.packetId(), nowMillis());
        }
    }

    public void answer(Packet packet) {
        switch (packet) {
            case Puback(int id, ReasonCode reason, var text, _) -> {
                QoS qos = lowered.get(id) ? QoS.EXACTLY_ONCE : QoS.AT_LEAST_ONCE;
                lowered.clear(id);
                confirmUpTo(id);
                acks.answered(id, nowMillis());
                window.stored(id);
                answer(id, qos, reason, text);
            }
            case Pubrec(int id, ReasonCode reason, var text, _) -> {
                confirmUpTo(id);
                acks.answered(id, nowMillis());
                if (ends().isIncoming() || reason.isError()) {
                    window.stored(id); // this broker does not wait for PUBREL
                }
                if (!exchanges.isForgotten(id)) {
                    answer(id, QoS.EXACTLY_ONCE, reason, text);
                }
            }
            case Pubcomp(int id, _, _, _) -> {
                if (exchanges.complete(id)) {
                    acks.answered(id, nowMillis());
                    window.stored(id);
                    ends().from().write(new Pubcomp(id));
                }
            }
            default -> throw new IllegalArgumentException("not an acknowledgement: " + packet);
        }
    }

    private void answer(int id, QoS qos, ReasonCode reason, @Nullable String text) {
        if (!reason.isError()) {
            pace.accepted(nowMillis());
            if (settle(id, qos, ReasonCode.SUCCESS)) {
                counts.passed().increment();
            }
            return;
        }
        String cause =
                receiver() + " rejected it: " + reason + (text == null ? "" : " (" + text + ")");
        if (reason == ReasonCode.QUOTA_EXCEEDED && ends().isIncoming()) {
            // One subscriber's full queue dropped it. The others have the message, so it is not
            // retried.
            refused("dropped for a subscriber", cause);
            settle(id, qos, reason);
            return;
        }
        if (!ends().isIncoming() && Dropped.NOT_RETAINED.equals(text) && window.forget(id)) {
            // Only the retained store was full. Subscribers have the message, so a full dead-letter
            // queue must not stop the bridge.
            Publish packet = new Publish(IN_QUEUE, qos, false, false, id);
            deadLetter(packet, cause, () -> drop(packet, cause));
            return;
        }
        if (reason == ReasonCode.QUOTA_EXCEEDED && isToCarillon()) {
            // One receiver's queue at the remote broker was full. A replayed dead letter would
            // reach the others twice.
            logRemoteDrop(text);
            answer(id, qos, ReasonCode.SUCCESS, null);
            return;
        }
        Failure failure = Failure.ofAcknowledgement(reason, isToCarillon());
        if (failure == Failure.THROTTLED) {
            pace.throttled(nowMillis());
        }
        if (failure != Failure.FINAL) {
            retrying = true;
            stall.failed(cause, nowMillis());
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

    private boolean settle(int id, QoS qos, ReasonCode reason) {
        recovered();
        boolean done = window.accepted(id);
        if (done) {
            acknowledge(id, qos, reason);
        }
        return done;
    }

    private void recovered() {
        stall.end();
        if (retrying) {
            retrying = false;
            ends().report("");
        }
    }

    /** The receiving broker has ended the connection; see {@link RetryWindow#ended}. */
    public long lost(@Nullable ReasonCode reason, String cause) {
        boolean pipeClosed = reason == null && ends().isIncoming();
        if (!window.pendingIds().isEmpty()) {
            stall.failed(cause, nowMillis());
        }
        if (!ends().isIncoming()
                && (reason == ReasonCode.MESSAGE_RATE_TOO_HIGH
                        || reason == ReasonCode.QUOTA_EXCEEDED)
                && !isToCarillon()) {
            pace.throttled(nowMillis());
        }
        return window.ended(
                pipeClosed ? Failure.TEMPORARY : Failure.ofDisconnect(reason, isToCarillon()),
                cause);
    }

    public RetryWindow window() {
        return window;
    }

    /** The connections have ended, through no fault of a message. */
    public void end() {
        window.ended(Failure.TEMPORARY, "");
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
        boolean qos0 = !packet.qos().acknowledged() || isOwn(RetainedMarker.VALUE, packet);
        if (qos0) {
            drop(packet, reason);
        } else {
            ends().deadLetter(packet, reason, stored, full);
        }
    }

    @Override
    public void afterSenderRead(Runnable task) {
        ends().from().afterRead(task);
    }

    @Override
    public void foundPoison() {
        pace.forgetEstimate();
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
     * Acknowledges to the sending broker. That broker follows a successful PUBREC with PUBREL,
     * which the receiving broker answers even if it never got the message.
     */
    private void acknowledge(int id, QoS qos, ReasonCode reason) {
        MqttClient from = ends().from();
        // Some services disconnect a client that answers with an error.
        boolean takesErrors = !ends().isIncoming() || from.isCarillon();
        ReasonCode code = takesErrors ? reason : ReasonCode.SUCCESS;
        settled += qos.acknowledged() ? 1 : 0;
        switch (qos) {
            case AT_MOST_ONCE -> {}
            case AT_LEAST_ONCE -> from.write(new Puback(id, code));
            case EXACTLY_ONCE -> from.write(new Pubrec(id, code));
        }
        if (code.isError()) {
            exchanges.abandon(id);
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
        return ends().isIncoming() || ends().to().isCarillon();
    }

    private String receiver() {
        return ends().isIncoming() ? "this broker" : "the remote broker";
    }

    private DirectionEnds ends() {
        return Objects.requireNonNull(ends, "not connected");
    }
}
