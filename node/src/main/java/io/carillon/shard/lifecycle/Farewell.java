package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.ClientChannel;
import org.jspecify.annotations.Nullable;

/** What a client is told when its shard closes the connection. */
record Farewell(ReasonCode reason, String cause) {
    static final Farewell TAKEN_OVER =
            new Farewell(ReasonCode.SESSION_TAKEN_OVER, "another connection uses this client id");
    static final Farewell ABANDONED =
            new Farewell(ReasonCode.SESSION_TAKEN_OVER, "the client did not wait for CONNACK");
    static final Farewell PRESUMED_LOST =
            new Farewell(
                    ReasonCode.UNSPECIFIED_ERROR,
                    "the cluster lost contact with this connection and considers it closed; reconnect");

    void close(@Nullable ClientChannel channel) {
        if (channel != null) {
            channel.close(reason, cause);
        }
    }
}
