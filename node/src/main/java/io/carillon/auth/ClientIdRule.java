package io.carillon.auth;

import io.carillon.config.auth.ClientIdPolicy;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import org.jspecify.annotations.Nullable;

/**
 * Ties client ids to users, so that nobody takes somebody else's, with its session and its rights,
 * while it is away.
 *
 * @param certified whether certificates are checked to be for the client id: then they decide
 */
@AnyThread
public record ClientIdRule(ClientIdPolicy policy, boolean certified) {
    /** Whoever comes first has an id. */
    public static final ClientIdRule NONE = new ClientIdRule(ClientIdPolicy.ANY, false);

    /** Why a client that has proven who it is may not have its client id; null if it may. */
    AuthResult.@Nullable Refused refusal(Login login, Identity identity) {
        String clientId = identity.clientId();
        if (policy == ClientIdPolicy.ANY
                || certified && login.isCertified()
                || identity.proof().isForClientId()
                || AssignedClientId.isAssigned(clientId)) {
            return null;
        }
        String user = identity.userName();
        if (user == null) {
            return refused(
                    "auth.clientId reserves client IDs for users: an anonymous client must use an empty ID");
        }
        return clientId.equals(user)
                        || policy == ClientIdPolicy.USER_PREFIX && isLonger(clientId, user)
                ? null
                : refused(
                        "auth.clientId lets user "
                                + user
                                + (policy == ClientIdPolicy.USER
                                        ? " use only its name as the client ID"
                                        : " use only its name as the client ID, optionally followed by a separator such as - and a suffix"));
    }

    /** With a border between: ann is not to have what may be anna's. */
    private static boolean isLonger(String clientId, String user) {
        return clientId.startsWith(user)
                && !Character.isLetterOrDigit(clientId.codePointAt(user.length()));
    }

    private static AuthResult.Refused refused(String cause) {
        return new AuthResult.Refused(ReasonCode.CLIENT_IDENTIFIER_NOT_VALID, cause);
    }
}
