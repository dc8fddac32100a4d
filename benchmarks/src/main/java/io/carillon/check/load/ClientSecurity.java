package io.carillon.check.load;

import io.carillon.bench.transport.Transport;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How clients connect and authenticate.
 *
 * @param secrets by user name, which is the client ID; other clients are anonymous
 */
public record ClientSecurity(Transport transport, Map<String, String> secrets) {
    public static final ClientSecurity NONE = new ClientSecurity(Transport.PLAIN, Map.of());

    public @Nullable String userName(String clientId) {
        return secrets.containsKey(clientId) ? clientId : null;
    }

    public byte @Nullable [] password(String clientId) {
        String secret = secrets.get(clientId);
        return secret == null ? null : secret.getBytes(StandardCharsets.UTF_8);
    }
}
