package io.carillon.mqtt.codec;

import io.carillon.mqtt.packet.ReasonCode;
import org.jspecify.annotations.Nullable;

/**
 * The only exception that decoding throws. It closes the connection [MQTT-4.13.1-1]
 * [MQTT3-4.8.0-1], and carries the cause and the packet's type. It has no stack trace, so that
 * garbage input stays cheap.
 */
public final class MalformedPacket extends Exception {
    private static final long serialVersionUID = 1L;

    private final Malformation malformation;
    private final @Nullable PacketType type;

    MalformedPacket(Malformation malformation, @Nullable PacketType type, String detail) {
        super(message(malformation, type, detail), null, false, false);
        this.malformation = malformation;
        this.type = type;
    }

    private static String message(
            Malformation malformation, @Nullable PacketType type, String detail) {
        String what = (type == null ? "packet" : type) + ": " + malformation.sentence();
        return detail.isEmpty() ? what : what + " (" + detail + ")";
    }

    public Malformation malformation() {
        return malformation;
    }

    /** Returns the reason code for CONNACK if the CONNECT was malformed, or else for DISCONNECT. */
    public ReasonCode reason() {
        return malformation.reason();
    }

    /** The type of the packet, or null if not even that is known. */
    public @Nullable PacketType type() {
        return type;
    }
}
