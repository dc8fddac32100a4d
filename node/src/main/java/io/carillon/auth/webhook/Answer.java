package io.carillon.auth.webhook;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Claims;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.mqtt.packet.ReasonCode;
import java.text.ParseException;
import java.time.Instant;
import java.util.Map;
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

    /**
     * Reads an answer.
     *
     * @throws AuthException if it is none
     */
    static Answer parse(String json) throws AuthException {
        try {
            Map<String, Object> fields = JSONObjectUtils.parse(json);
            if (fields == null) {
                throw new AuthException("the response is not a JSON object");
            }
            Claims claims = new Claims(fields);
            return new Answer(
                    result(claims.text("result")),
                    claims.text("userName"),
                    new Grant(
                            claims.words("groups"),
                            claims.has("publish") ? claims.filters("publish") : null,
                            claims.has("subscribe") ? claims.filters("subscribe") : null,
                            claims.instant("expiresAt")));
        } catch (ParseException e) {
            throw new AuthException("the response is not a JSON object: " + e.getMessage(), e);
        }
    }

    private static Result result(@Nullable String text) throws AuthException {
        return switch (text) {
            case "allow" -> Result.ALLOW;
            case "deny" -> Result.DENY;
            case "ignore" -> Result.IGNORE;
            case null, default ->
                    throw new AuthException("result is not allow, deny or ignore but " + text);
        };
    }

    /** False once what it allows is over. */
    boolean holds(Instant now) {
        return grant.expiry() == null || now.isBefore(grant.expiry());
    }

    /** What it means for that client. */
    Optional<AuthResult.Final> verdict(Login login) {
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
