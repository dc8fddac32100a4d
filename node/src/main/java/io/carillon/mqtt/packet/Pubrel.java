package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/**
 * PUBREL: the sender of a QoS 2 message releases its packet identifier. Source: MQTT 5.0, 3.6.
 *
 * @param packetId 1 to 65,535
 * @param reasonString human-readable, or null; sent only if the client requested problem
 *     information
 */
public record Pubrel(
        int packetId,
        ReasonCode reason,
        @Nullable String reasonString,
        UserProperties userProperties)
        implements Packet {

    public Pubrel(int packetId, ReasonCode reason) {
        this(packetId, reason, null, UserProperties.NONE);
    }

    public Pubrel(int packetId) {
        this(packetId, ReasonCode.SUCCESS);
    }
}
