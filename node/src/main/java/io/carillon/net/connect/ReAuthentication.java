package io.carillon.net.connect;

import io.carillon.auth.AuthResult;
import io.carillon.auth.AuthResult.Accepted;
import io.carillon.auth.AuthResult.Challenge;
import io.carillon.auth.AuthResult.Refused;
import io.carillon.auth.EnhancedAuthenticator.Exchange;
import io.carillon.auth.Identity;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Auth;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.connection.Broker;
import io.carillon.net.connection.Client;
import io.carillon.net.connection.ClientConnection;
import io.carillon.session.ProtocolViolation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client proves itself again while it is connected; its other packets go on meanwhile. Source:
 * MQTT 5.0, 4.12.1.
 */
@OnEventLoop
final class ReAuthentication {
    private final ClientConnection connection;
    private final Broker broker;
    private final Client client;
    private @Nullable Exchange exchange;
    private boolean ourTurn;

    ReAuthentication(ClientConnection connection, Broker broker, Client client) {
        this.connection = connection;
        this.broker = broker;
        this.client = client;
    }

    /**
     * An AUTH has come.
     *
     * @throws ProtocolViolation if it is not the client's turn
     */
    void auth(Auth packet) {
        String method = client.method();
        if (method == null) {
            // [MQTT-4.12.0-7]
            throw violation("AUTH after a CONNECT without authentication method");
        }
        if (!Objects.equals(method, packet.method())) {
            // [MQTT-4.12.1-1] [MQTT-4.12.0-5]
            throw violation("AUTH uses a different method than CONNECT");
        }
        boolean begins = packet.reason() == ReasonCode.RE_AUTHENTICATE;
        if (ourTurn || begins == (exchange != null)) {
            throw violation("AUTH out of sequence");
        }
        Exchange current = begins ? begin(method) : exchange;
        if (current == null) {
            throw violation("the authentication method is no longer available");
        }
        exchange = current;
        ourTurn = true;
        current.step(packet.data(), result -> connection.run(() -> judged(method, result)));
    }

    private Exchange begin(String method) {
        return broker.access().begin(method, connection.login(client.id(), null, null));
    }

    private void judged(String method, AuthResult result) {
        if (connection.isClosed()) {
            return;
        }
        ourTurn = false;
        switch (result) {
            case Accepted(Identity identity, byte[] data) -> {
                if (!Objects.equals(identity.userName(), client.identity().userName())) {
                    connection.close(
                            ReasonCode.NOT_AUTHORIZED, "re-authentication as another user");
                    return;
                }
                exchange = null;
                answer(ReasonCode.SUCCESS, method, data);
            }
            // [MQTT-4.12.0-2]
            case Challenge(byte[] data) -> answer(ReasonCode.CONTINUE_AUTHENTICATION, method, data);
            // [MQTT-4.12.1-2]
            case Refused(ReasonCode reason, String cause) -> connection.close(reason, cause);
        }
    }

    private void answer(ReasonCode reason, String method, byte @Nullable [] data) {
        connection.write(new Auth(reason, method, data, null, UserProperties.NONE));
    }

    private static ProtocolViolation violation(String cause) {
        return new ProtocolViolation(ReasonCode.PROTOCOL_ERROR, cause);
    }
}
