package io.carillon.auth.webhook;

import io.carillon.auth.AuthResult;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.mqtt.packet.ReasonCode;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The service's answer about a client.
 *
 * @param userName another name than the client's own, or null
 */
record Answer(Result result, @Nullable String userName, Grant grant) {
    enum Result {
        ALLOW,
        DENY,
        /** It does not know the client: others may. */
        IGNORE
    }

    /** False once what it allows is over. */
    boolean holds(Instant now) {
        return grant.expiry() == null || now.isBefore(grant.expiry());
    }

    /** What it means for that client. */
    Optional<AuthResult.Final> verdict(Login login, Instant now) {
        if (!holds(now)) {
            return Optional.of(refused("the expiresAt that auth.http returned has passed"));
        }
        return switch (result) {
            case ALLOW -> {
                String user = userName != null ? userName : login.userName();
                yield Optional.of(
                        user == null
                                ? refused("auth.http allowed the client but returned no user name")
                                : new AuthResult.Accepted(Identity.of(user, login, grant)));
            }
            case DENY -> Optional.of(refused("denied by auth.http"));
            case IGNORE -> Optional.empty();
        };
    }

    private static AuthResult.Refused refused(String cause) {
        return new AuthResult.Refused(ReasonCode.BAD_USER_NAME_OR_PASSWORD, cause);
    }
}
