package io.carillon.check.load;

import io.carillon.bench.transport.Transport;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How clients connect and authenticate.
 *
 * @param secrets by user name, which is the client ID; other clients are anonymous, unless {@link
 *     #SHARED_USER} has a secret
 */
public record ClientSecurity(Transport transport, Map<String, String> secrets) {
    public static final ClientSecurity NONE = new ClientSecurity(Transport.PLAIN, Map.of());

    public static final String SHARED_USER = "checker";

    public ClientSecurity withSharedUser(String secret) {
        Map<String, String> all = new HashMap<>(secrets);
        all.put(SHARED_USER, secret);
        return new ClientSecurity(transport, all);
    }

    public @Nullable String userName(String clientId) {
        if (secrets.containsKey(clientId)) {
            return clientId;
        }
        return secrets.containsKey(SHARED_USER) ? SHARED_USER : null;
    }

    public byte @Nullable [] password(String clientId) {
        String secret = secrets.getOrDefault(clientId, secrets.get(SHARED_USER));
        return secret == null ? null : secret.getBytes(StandardCharsets.UTF_8);
    }
}
