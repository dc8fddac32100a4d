package io.carillon.bridge;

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
import java.time.InstantSource;
import java.util.BitSet;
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
 * the broker that has it already knows that. The bridge stores nothing.
 */
@OnEventLoop
final class BridgeDirection {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.bridge");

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

    private boolean refusalLogged;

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
     * @param anew whether the sending one has begun a new session: it will give identifiers to new
     *     messages that the receiving one still knows
     */
    void begin(MqttClient to, boolean anew) {
        lowered.clear();
        refusalLogged = false;
        if (anew) {
            forgotten.or(unfinished);
            unfinished.clear();
        }
        forgotten.stream().forEach(id -> to.write(new Pubrel(id)));
    }

    /** A message of the sending broker. */
    void publish(Publish packet, MqttClient from, MqttClient to) {
        Message message = packet.message();
        Topic topic = topics.rename(message.topic()).orElse(null);
        if (topic == null) {
            // By a subscription of an earlier configuration, or with a name that can't be there.
            drop(packet.qos(), packet.packetId(), from);
            return;
        }
        if (mark.isIn(message.properties())) {
            counts.loops().increment();
            done(packet.qos(), packet.packetId(), from);
            return;
        }
        if (message.expired(clock.millis()) && !packet.dup()) {
            done(packet.qos(), packet.packetId(), from);
            return;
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
                        packet.dup() && qos.acknowledged(),
                        qos.acknowledged() ? packet.packetId() : 0);
        if (!to.write(renamed)) {
            drop(packet.qos(), packet.packetId(), from);
        } else if (!qos.acknowledged()) {
            counts.passed().increment();
            done(packet.qos(), packet.packetId(), from);
        } else if (qos != packet.qos()) {
            lowered.set(packet.packetId());
        } else if (qos == QoS.EXACTLY_ONCE) {
            unfinished.set(packet.packetId());
        }
    }

    /** The sending broker lets an identifier go. */
    void release(Pubrel packet, MqttClient from, MqttClient to) {
        if (to.server().maximumQos() != QoS.EXACTLY_ONCE
                || !to.write(new Pubrel(packet.packetId()))) {
            from.write(new Pubcomp(packet.packetId()));
        }
    }

    /**
     * The receiving broker has answered.
     *
     * @return false if it could not store a message, though it may be able to later: the sending
     *     one must not hear of that, but send it again
     */
    boolean answer(Packet packet, MqttClient from) {
        switch (packet) {
            case Puback(int id, ReasonCode reason, _, _) -> {
                if (isTemporary(reason)) {
                    return false;
                }
                count(reason);
                if (lowered.get(id)) {
                    lowered.clear(id);
                    from.write(new Pubrec(id));
                } else {
                    from.write(new Puback(id));
                }
            }
            case Pubrec(int id, ReasonCode reason, _, _) -> {
                if (isTemporary(reason)) {
                    return false;
                }
                if (!forgotten.get(id)) {
                    count(reason);
                    from.write(new Pubrec(id));
                }
            }
            case Pubcomp(int id, _, _, _) -> {
                if (forgotten.get(id)) {
                    forgotten.clear(id);
                } else {
                    unfinished.clear(id);
                    from.write(new Pubcomp(id));
                }
            }
            default -> throw new IllegalArgumentException("not an acknowledgement: " + packet);
        }
        return true;
    }

    /** Does not pass, and never will. */
    void drop(QoS qos, int packetId, MqttClient from) {
        refused("it is too large, or its topic has no valid mapping");
        done(qos, packetId, from);
    }

    /**
     * Has the sending broker forget a message. At QoS 2 it sends PUBREL next, which the receiving
     * one answers though it knows nothing of it.
     */
    private static void done(QoS qos, int packetId, MqttClient from) {
        switch (qos) {
            case AT_MOST_ONCE -> {}
            case AT_LEAST_ONCE -> from.write(new Puback(packetId));
            case EXACTLY_ONCE -> from.write(new Pubrec(packetId));
        }
    }

    private static boolean isTemporary(ReasonCode reason) {
        return reason == ReasonCode.UNSPECIFIED_ERROR
                || reason == ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR;
    }

    private void count(ReasonCode reason) {
        if (reason.isError()) {
            refused(reason.toString());
        } else {
            counts.passed().increment();
        }
    }

    private void refused(String cause) {
        counts.refused().increment();
        if (!refusalLogged) {
            refusalLogged = true;
            LOG.warn(
                    "bridge {}: dropped a message: {}; further drops on this connection are"
                            + " only counted",
                    name,
                    cause);
        }
    }
}
