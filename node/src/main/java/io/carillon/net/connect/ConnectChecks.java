package io.carillon.net.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.connection.ClientLimits;
import io.carillon.net.connection.ListenerInfo;
import io.carillon.session.ProtocolViolation;
import io.carillon.shard.api.SinkSession;
import java.util.List;

/** Checks a CONNECT before it is known who sent it. */
final class ConnectChecks {
    /** Client ids that begin so are for connections from within the process. */
    private static final List<String> OWN_IDS = List.of("$bridge/", SinkSession.PREFIX);

    private ConnectChecks() {}

    /**
     * Checks a CONNECT.
     *
     * @throws ProtocolViolation with the reason for CONNACK
     */
    static void check(Connect connect, ClientLimits limits, ListenerInfo listener) {
        for (String prefix : OWN_IDS) {
            if (connect.clientId().startsWith(prefix)
                    && listener.transport() != ListenerInfo.Transport.IN_PROCESS) {
                throw new ProtocolViolation(
                        ReasonCode.CLIENT_IDENTIFIER_NOT_VALID,
                        "client IDs that begin with " + prefix + " are reserved for the broker");
            }
        }
        if (!connect.clientId().startsWith(listener.compatibility().clientIdPrefix())) {
            throw new ProtocolViolation(
                    ReasonCode.NOT_AUTHORIZED,
                    "the client ID does not begin with auth.clientIdPrefix");
        }
        if (connect.clientId().isEmpty() && !limits.emptyClientId()) {
            // [MQTT-3.1.3-8] [MQTT3-3.1.3-9]
            throw new ProtocolViolation(
                    ReasonCode.CLIENT_IDENTIFIER_NOT_VALID, "the client id is empty");
        }
    }

    /** True if a user name would have been accepted as a client ID in CONNECT. */
    static boolean isValidClientId(String name, int bytesMax) {
        return !name.isEmpty()
                && name.getBytes(UTF_8).length <= bytesMax
                && OWN_IDS.stream().noneMatch(name::startsWith);
    }
}
