package io.carillon.check.overflow;

import io.carillon.check.history.Event;
import io.carillon.check.history.SmallQueue;
import io.carillon.check.load.BackgroundClient;
import io.carillon.check.load.LoadContext;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Publishes to one small queue from a persistent session, and retransmits as the standard requires.
 */
final class Producer extends BackgroundClient {
    private static final int INFLIGHT_MAX = 16;
    private static final int PACKET_ID_MAX = 65_535;

    /** Longer than a nearly full queue delays an acknowledgement. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final Ledger ledger;
    private final SmallQueue queue;
    private final QoS qos;
    private final boolean delayed;
    private final Topic topic;

    /** The numbers of the unanswered messages, by packet ID. */
    private final Map<Integer, Integer> unanswered = new LinkedHashMap<>();

    private final Set<Integer> released = new LinkedHashSet<>();
    private int lastPacketId;
    private long progressNanos;

    Producer(
            LoadContext context,
            Ledger ledger,
            SmallQueue queue,
            MqttVersion version,
            QoS qos,
            boolean delayed) {
        super(
                context,
                "%s-to-%s-%s-qos%d%s"
                        .formatted(
                                context.run(),
                                queue.label(),
                                version,
                                qos.level(),
                                delayed ? "-delayed" : ""),
                version,
                true);
        this.ledger = ledger;
        this.queue = queue;
        this.qos = qos;
        this.delayed = delayed;
        this.topic = Topic.of((delayed ? "$delayed/2/" : "") + QueueAdmin.topic(queue));
    }

    boolean isDelayed() {
        return delayed;
    }

    boolean isIdle() {
        return unanswered.isEmpty() && released.isEmpty();
    }

    /** The broker would close the connection only half a minute after a rejection. */
    void reconnectIfStalled() {
        if (!isConnected() || unanswered.isEmpty()) {
            progressNanos = context.nanos();
        } else if (context.nanos() - progressNanos > PATIENCE_NANOS) {
            drop();
        }
    }

    void publish() {
        if (isConnected() && unanswered.size() + released.size() < INFLIGHT_MAX) {
            lastPacketId = lastPacketId % PACKET_ID_MAX + 1;
            int message = ledger.nextMessage();
            unanswered.put(lastPacketId, message);
            transmit(lastPacketId, message, false);
        }
    }

    /** Stops retransmitting: in a new session, that would publish a new message. */
    void abandon() {
        unanswered.clear();
        released.clear();
    }

    private void transmit(int packetId, int message, boolean dup) {
        context.record(
                new Event.Offered(context.nanos(), message, queue, id(), qos.level(), delayed));
        send(new Publish(Message.of(topic, Ledger.payload(message)), qos, false, dup, packetId));
    }

    @Override
    protected void handle(Packet packet) {
        switch (packet) {
            case Connack _ -> {
                released.forEach(packetId -> send(new Pubrel(packetId)));
                unanswered.forEach((packetId, message) -> transmit(packetId, message, true));
            }
            case Puback ack -> answered(ack.packetId(), ack.reason(), ack.reasonString());
            case Pubrec ack -> {
                answered(ack.packetId(), ack.reason(), ack.reasonString());
                if (!ack.reason().isError()) {
                    released.add(ack.packetId());
                    send(new Pubrel(ack.packetId()));
                }
            }
            case Pubcomp done -> released.remove(done.packetId());
            default -> {}
        }
    }

    private void answered(int packetId, ReasonCode reason, @Nullable String text) {
        Integer message = unanswered.remove(packetId);
        if (message == null) {
            return;
        }
        progressNanos = context.nanos();
        if (reason.isError()) {
            context.record(
                    new Event.OfferRejected(
                            context.nanos(),
                            message,
                            reason.name(),
                            text != null && text.contains(QueueAdmin.NAME)));
        } else {
            ledger.acknowledge(message);
        }
    }
}
