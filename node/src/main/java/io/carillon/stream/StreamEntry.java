package io.carillon.stream;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import org.jspecify.annotations.Nullable;

/**
 * A stored message.
 *
 * @param arrivalMillis never decreases within a partition
 * @param clientId of the publisher; null for the broker or the admin API
 * @param user null if the publisher was anonymous
 */
public record StreamEntry(
        int partition,
        long offset,
        long arrivalMillis,
        Message message,
        QoS qos,
        boolean retain,
        @Nullable String clientId,
        @Nullable String user) {

    /** Estimates the entry's header and its part of the index. */
    private static final int OVERHEAD_BYTES = 16;

    public String topic() {
        return message.topic().name();
    }

    public StreamEntry withArrival(long millis) {
        return new StreamEntry(partition, offset, millis, message, qos, retain, clientId, user);
    }

    /** What it counts towards {@code maxBytes}. Stored totals depend on it. */
    public int bytes() {
        return OVERHEAD_BYTES
                + message.bytes()
                + (clientId == null ? 0 : clientId.length())
                + (user == null ? 0 : user.length());
    }
}
