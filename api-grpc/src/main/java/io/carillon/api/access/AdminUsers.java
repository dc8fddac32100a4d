package io.carillon.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import java.net.SocketAddress;
import java.util.Base64;
import java.util.Map;

/**
 * Those who call with a user name and a password.
 *
 * @param roles by their names
 */
public record AdminUsers(Map<String, Role> roles, PasswordCheck passwords) {
    public static final AdminUsers NONE = new AdminUsers(Map.of(), (_, _, _) -> false);

    /** Knows the passwords, and holds off whoever guesses. May block. */
    @FunctionalInterface
    public interface PasswordCheck {
        /**
         * Whether a password is right.
         *
         * @throws Refused if it is not looked at now
         */
        boolean isRight(String user, byte[] password, SocketAddress from) throws Refused;
    }

    public AdminUsers {
        roles = Map.copyOf(roles);
    }

    /**
     * Who calls. Source: RFC 7617.
     *
     * @param basic USER:PASSWORD in Base64
     */
    Caller find(String basic, SocketAddress from) throws Refused {
        String[] parts;
        try {
            parts = new String(Base64.getDecoder().decode(basic), UTF_8).split(":", 2);
        } catch (IllegalArgumentException _) {
            parts = new String[0];
        }
        // The password first, so that the time tells nobody who has a role.
        boolean right =
                parts.length == 2 && passwords.isRight(parts[0], parts[1].getBytes(UTF_8), from);
        Role role = right ? roles.get(parts[0]) : null;
        if (role == null) {
            throw new Refused(
                    Code.UNAUTHENTICATED,
                    "user name or password is wrong, or the user has no role in admin.users");
        }
        return new Caller(parts[0], role, Login.text(from));
    }
}
