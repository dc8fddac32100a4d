package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/**
 * PUBACK: accepts a QoS 1 PUBLISH, or rejects it with a reason. Source: MQTT 5.0, 3.4.
 *
 * @param packetId 1 to 65,535
 * @param reasonString human-readable, or null; sent only if the client requested problem
 *     information
 */
public record Puback(
        int packetId,
        ReasonCode reason,
        @Nullable String reasonString,
        UserProperties userProperties)
        implements Packet {

    public Puback(int packetId, ReasonCode reason) {
        this(packetId, reason, null, UserProperties.NONE);
    }

    public Puback(int packetId) {
        this(packetId, ReasonCode.SUCCESS);
    }
}
