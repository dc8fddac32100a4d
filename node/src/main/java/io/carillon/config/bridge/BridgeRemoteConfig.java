package io.carillon.config.bridge;

import io.carillon.config.remote.RemoteTlsConfig;
import io.carillon.config.schema.BindAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The other broker of a bridge, and how the bridge connects there.
 *
 * @param addresses tried in turn; at least one
 * @param v5 whether it is spoken to by MQTT 5.0, else by 3.1.1
 * @param passwordFile of a password or a token; read at each connection
 * @param alpn the application protocol that the TLS handshake asks for
 * @param stateTopic where that broker is told whether the bridge is up
 */
public record BridgeRemoteConfig(
        List<BindAddress> addresses,
        boolean v5,
        String clientId,
        boolean clientIdIsDefault,
        Optional<String> userName,
        Optional<String> password,
        Optional<Path> passwordFile,
        Optional<RemoteTlsConfig> tls,
        Optional<String> alpn,
        int keepAliveSeconds,
        Optional<String> stateTopic) {
    BridgeRemoteConfig withClientId(String id) {
        return new BridgeRemoteConfig(
                addresses,
                v5,
                id,
                clientIdIsDefault,
                userName,
                password,
                passwordFile,
                tls,
                alpn,
                keepAliveSeconds,
                stateTopic);
    }

    @Override
    public String toString() {
        return clientId + " at " + addresses; // without the password
    }
}
