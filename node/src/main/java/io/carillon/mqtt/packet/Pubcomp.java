package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/**
 * PUBCOMP: the last packet of a QoS 2 exchange. Source: MQTT 5.0, 3.7.
 *
 * @param packetId 1 to 65,535
 * @param reasonString human-readable, or null; sent only if the client requested problem
 *     information
 */
public record Pubcomp(
        int packetId,
        ReasonCode reason,
        @Nullable String reasonString,
        UserProperties userProperties)
        implements Packet {

    public Pubcomp(int packetId, ReasonCode reason) {
        this(packetId, reason, null, UserProperties.NONE);
    }

    public Pubcomp(int packetId) {
        this(packetId, ReasonCode.SUCCESS);
    }
}
