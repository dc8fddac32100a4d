package io.carillon.shard.api;

import io.carillon.mqtt.packet.QoS;
import java.util.Map;

/**
 * A client is attached.
 *
 * @param attachment the number that fences this connection; a later one is higher
 * @param durable true if the session lives in the shard; false if it lives at the connection
 * @param subscriptions of the resumed session, if external sources have to authorize them
 */
public record Attached(
        long attachment, boolean sessionPresent, boolean durable, Map<String, QoS> subscriptions) {
    public Attached(long attachment, boolean sessionPresent, boolean durable) {
        this(attachment, sessionPresent, durable, Map.of());
    }

    /**
     * Returns the session expiry for a client that never got its CONNACK: 0 if the session was
     * created for this connection, or -1 to keep the current value.
     */
    public long unheardExpiry() {
        return sessionPresent ? -1 : 0;
    }
}
