package io.carillon.record;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import org.jspecify.annotations.Nullable;

/**
 * A message in a session's queue.
 *
 * @param seq its position in the queue, from 0; its packet identifier is derived from it
 * @param qos the QoS at which it goes to the subscriber
 * @param retain the retain flag that the subscriber sees
 * @param sharedFilter the shared subscription that brought it here, or null
 * @param message the message; null once it is released
 * @param bytesBefore the bytes of all messages ever queued before this one
 * @param retainedWill true for a retained will in the queue of a client's own subscription
 */
public record Queued(
        long seq,
        QoS qos,
        boolean retain,
        int[] subscriptionIdentifiers,
        @Nullable String sharedFilter,
        @Nullable Message message,
        long bytesBefore,
        boolean retainedWill) {

    public static final int PACKET_IDS = 65_535;

    public Queued(
            long seq,
            QoS qos,
            boolean retain,
            int[] subscriptionIdentifiers,
            @Nullable String sharedFilter,
            @Nullable Message message,
            long bytesBefore) {
        this(seq, qos, retain, subscriptionIdentifiers, sharedFilter, message, bytesBefore, false);
    }

    /** Returns the entry with {@link #retainedWill} set, if it applies. */
    public Queued asRetainedWill(boolean applies) {
        return applies
                ? new Queued(
                        seq,
                        qos,
                        retain,
                        subscriptionIdentifiers,
                        sharedFilter,
                        message,
                        bytesBefore,
                        true)
                : this;
    }

    /**
     * The packet identifier for this position, 1 to 65,535. It is derived, so a message keeps its
     * identifier across a crash without storing it [MQTT-4.4.0-1].
     */
    public int packetId() {
        return packetIdAt(seq);
    }

    public static int packetIdAt(long seq) {
        return 1 + (int) (seq % PACKET_IDS);
    }

    /** True once the subscriber has sent PUBREC, so that only PUBREL remains. */
    public boolean released() {
        return message == null;
    }

    /** Its size for the queue's limit. */
    public int bytes() {
        return message == null ? 0 : message.bytes();
    }

    public Queued release() {
        return new Queued(
                seq, qos, retain, subscriptionIdentifiers, sharedFilter, null, bytesBefore);
    }
}
