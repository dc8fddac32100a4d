package io.carillon.integration.bridge.forward;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.RetainedMarker;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a retained message from being stored after a newer one of its topic. Brokers keep the order
 * only within one QoS, and a retry comes after the messages that were sent behind it.
 */
final class RetainedOrder {
    /** Topics that share a hash only cost each other a round trip. */
    private static final int HASHES = 1 << 16;

    /** The last retained message that was sent for each topic, until the receiver has stored it. */
    private final Map<Topic, Publish> inFlight = new HashMap<>();

    private final Map<Integer, Topic> topics = new HashMap<>();

    /** Pending messages that a newer one has passed. Outlives connections. */
    private final BitSet outdated = new BitSet();

    /**
     * The hashes of topics with a stored QoS 1 value, whose PUBACK the sender may not have read.
     */
    private BitSet unread = new BitSet();

    /** The same, for the PUBACKs that precede the read receipt in flight. */
    private BitSet requested = new BitSet();

    /**
     * Returns true if the packet could overtake the topic's previous value, or be overtaken by it:
     * after a reconnect, the receiver would store a lower QoS again, and drop QoS 2 as a duplicate.
     */
    boolean mustWait(Publish packet) {
        Publish previous = packet.retain() ? inFlight.get(packet.message().topic()) : null;
        return previous != null
                && level(previous) != level(packet)
                && (level(previous) > level(packet) || level(packet) == 2);
    }

    /** Whether a lost PUBACK could still bring the previous value back, behind this QoS 2 one. */
    boolean needsReceipt(Publish packet) {
        if (!packet.retain() || level(packet) != 2) {
            return false;
        }
        int hash = hash(packet.message().topic());
        return unread.get(hash) || requested.get(hash);
    }

    /** Returns true if the caller must ask the sender for a read receipt. */
    boolean requestReceipt() {
        if (!requested.isEmpty()) {
            return false;
        }
        requested = unread;
        unread = new BitSet();
        return true;
    }

    void receiptArrived() {
        requested.clear();
    }

    private static int hash(Topic topic) {
        return Math.floorMod(topic.hashCode(), HASHES);
    }

    boolean isInFlight(Topic topic) {
        return inFlight.containsKey(topic);
    }

    private static int level(Publish packet) {
        return RetainedMarker.VALUE.isOn(packet) ? 0 : packet.qos().level();
    }

    /** Returns the packet to send. An outdated one is still delivered, but not retained. */
    Publish sending(Publish packet) {
        if (outdated.get(packet.packetId())) {
            return new Publish(
                    packet.message(),
                    packet.qos(),
                    false,
                    packet.dup(),
                    packet.packetId(),
                    packet.subscriptionIdentifiers(),
                    0);
        }
        if (packet.retain()) {
            inFlight.put(packet.message().topic(), packet);
            topics.put(packet.packetId(), packet.message().topic());
        }
        return packet;
    }

    /** The receiver has stored or rejected it. */
    void landed(int packetId) {
        Topic topic = topics.remove(packetId);
        Publish last = topic == null ? null : inFlight.get(topic);
        if (last != null && last.packetId() == packetId) {
            inFlight.remove(topic);
            if (last.qos() == QoS.AT_LEAST_ONCE) {
                unread.set(hash(last.message().topic()));
            }
        }
    }

    /**
     * Notes that a message has passed those before it. Returns true if that outdates any.
     *
     * @param pending oldest first; those from {@code newer} on are ignored
     */
    boolean passed(Publish newer, Iterable<@Nullable Publish> pending) {
        boolean any = false;
        for (Publish each : pending) {
            if (!newer.retain() || (each != null && each.packetId() == newer.packetId())) {
                break;
            }
            if (each != null
                    && each.retain()
                    && each.message().topic().equals(newer.message().topic())) {
                outdated.set(each.packetId());
                any = true;
            }
        }
        return any;
    }

    /** The identifier will stand for another message. */
    void forget(int packetId) {
        outdated.clear(packetId);
    }

    void connectionEnded() {
        inFlight.clear();
        topics.clear();
        unread.clear();
        requested.clear();
    }
}
