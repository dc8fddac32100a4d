package io.carillon.auth;

import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * An attempt to log in as a user.
 *
 * @param clientId empty if it was made by the broker
 * @param shown the password, or what is made of it; null if it can't be told from others
 */
public record LoginAttempt(
        SocketAddress address, String clientId, String user, byte @Nullable [] shown) {

    /** That of a log-in. */
    public static LoginAttempt of(Login login, String user, byte @Nullable [] shown) {
        String clientId = login.clientId();
        return new LoginAttempt(
                login.address(),
                AssignedClientId.isAssigned(clientId) ? "" : clientId,
                user,
                shown);
    }

    @Override
    public String toString() {
        // Without what was shown.
        return "LoginAttempt[" + clientId + ", " + user + ", " + address + "]";
    }
}
