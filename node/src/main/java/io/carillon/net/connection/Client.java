package io.carillon.net.connection;

import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.record.Principal;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client that was let in.
 *
 * @param attachment the number that fences its connection
 * @param sessionExpirySeconds what its CONNECT asked for
 * @param method the method of enhanced authentication that its CONNECT named, or null
 */
public record Client(
        String id,
        MqttVersion version,
        Identity identity,
        long attachment,
        long sessionExpirySeconds,
        @Nullable String method) {
    /** What stays with what it leaves here. */
    public Principal principal() {
        return principal(identity);
    }

    public static Principal principal(Identity identity) {
        Set<String> groups = identity.groups();
        String userName = identity.userName();
        return userName == null && groups.isEmpty()
                ? Principal.ANONYMOUS
                : new Principal(userName, groups);
    }

    public boolean isV5() {
        return version == MqttVersion.V5;
    }
}
