package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/**
 * PUBREC: the first response to a QoS 2 PUBLISH. Source: MQTT 5.0, 3.5.
 *
 * @param packetId 1 to 65,535
 * @param reasonString human-readable, or null; sent only if the client requested problem
 *     information
 */
public record Pubrec(
        int packetId,
        ReasonCode reason,
        @Nullable String reasonString,
        UserProperties userProperties)
        implements Packet {

    public Pubrec(int packetId, ReasonCode reason) {
        this(packetId, reason, null, UserProperties.NONE);
    }

    public Pubrec(int packetId) {
        this(packetId, ReasonCode.SUCCESS);
    }
}
