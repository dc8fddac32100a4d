package io.carillon.simulation.random.client;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Fault;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A session's own messages, until the broker has acknowledged them. */
final class Outbox {
    static final int PACKET_IDS = 60_000;
    static final int FENCE_PACKET_ID = 65_535;

    private final RunContext run;
    private final Options options;
    private final Map<Integer, Published> inFlight = new LinkedHashMap<>();
    private int lastPacketId;

    Outbox(RunContext run, Options options) {
        this.run = run;
        this.options = options;
    }

    Collection<Published> inFlight() {
        return inFlight.values();
    }

    void publish(Published message, Connection connection) {
        int packetId = 0;
        if (message.qos != QoS.AT_MOST_ONCE) {
            packetId = options.reusesPacketIds ? 0 : lastPacketId;
            do {
                packetId = packetId % PACKET_IDS + 1;
            } while (inFlight.containsKey(packetId));
            lastPacketId = packetId;
            inFlight.put(packetId, message);
        }
        transmit(packetId, message, connection);
    }

    /** Returns a task that retransmits what is in flight now. */
    Runnable retransmission(Connection connection) {
        Map<Integer, Published> open = new LinkedHashMap<>(inFlight);
        return () ->
                open.forEach(
                        (packetId, message) -> {
                            if (message.isAcknowledged()) {
                                release(packetId, connection);
                            } else {
                                transmit(packetId, message, connection);
                            }
                        });
    }

    private void transmit(int packetId, Published message, Connection connection) {
        boolean dup = message.transmissions++ > 0;
        if (dup && message.qos == QoS.EXACTLY_ONCE) {
            run.findings.reach(RareState.QOS2_RETRANSMITTED);
        }
        run.trace.add(connection, dup ? "retransmits" : "publishes", message, "as", packetId);
        String topic =
                message.delaySeconds > 0
                        ? "$delayed/" + message.delaySeconds + "/" + message.topic
                        : message.topic;
        long expiresAt =
                message.expirySeconds == 0
                        ? Message.NEVER
                        : run.world.clock().millis() + 1_000L * message.expirySeconds;
        int alias =
                connection.topicAliases == 0
                        ? 0
                        : 1 + Math.floorMod(topic.hashCode(), connection.topicAliases);
        Publish packet =
                new Publish(
                        new Message(
                                Topic.of(topic), message.payload(), message.properties, expiresAt),
                        message.qos,
                        message.retain,
                        dup,
                        packetId,
                        Publish.NO_IDENTIFIERS,
                        alias);
        if (message.qos.acknowledged()) {
            connection.request(packet, packetId, message);
        } else {
            connection.send(packet);
        }
    }

    private static void release(int packetId, Connection connection) {
        connection.request(new Pubrel(packetId, ReasonCode.SUCCESS), packetId, null);
    }

    void answered(
            int packetId,
            QoS qos,
            ReasonCode reason,
            @Nullable String text,
            Connection connection) {
        Published message = inFlight.get(packetId);
        if (message == null || message.qos != qos || message.isAcknowledged()) {
            run.findings.report(
                    Check.PROTOCOL,
                    connection,
                    "got an unexpected acknowledgement of",
                    packetId,
                    "at",
                    run.now());
            return;
        }
        run.trace.add(connection, "gets", reason, "for", message, text == null ? "" : text);
        connection.answer(packetId, reason);
        message.unmatched = reason == ReasonCode.NO_MATCHING_SUBSCRIBERS;
        if (reason.isError()) {
            message.rejectedAt = run.now();
            run.findings.reach(RareState.PUBLISH_REJECTED);
            if (reason == ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR
                    && run.settings.rejectsByClosing(options.version)) {
                run.findings.report(
                        Check.PROTOCOL,
                        message,
                        "got a temporary rejection as a reason code:",
                        text);
            }

        } else {
            message.acknowledgedAt = run.now();
        }
        if (reason.isError() || qos == QoS.AT_LEAST_ONCE) {
            inFlight.remove(packetId);
        } else {
            release(packetId, connection);
        }
    }

    void completed(Pubcomp ack, Connection connection) {
        int packetId = ack.packetId();
        connection.answer(packetId, ReasonCode.SUCCESS);
        Published message = inFlight.remove(packetId);
        if (message == null || !message.isAcknowledged()) {
            run.findings.report(
                    Check.PROTOCOL,
                    connection,
                    "got an unexpected PUBCOMP of",
                    packetId,
                    "at",
                    run.now());
        } else if (ack.reason().isError()
                && message.sentAt > connection.openedAt
                && run.health.wereAllShardsSteady(message.sentAt, run.now())
                && run.timeline.isCalm(message.sentAt, run.now())
                && !run.plan.has(Fault.LEADER_TRANSFER)) {
            run.findings.report(
                    Check.PROTOCOL,
                    connection,
                    "got",
                    ack.reason(),
                    "for its first PUBREL of",
                    message);
        }
    }
}
