package io.carillon.auth.jwt;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the registered claims of a JWT or an introspection response. */
final class StandardClaims {
    private StandardClaims() {}

    static JWTClaimsSet parse(@Nullable Map<String, Object> json) throws ParseException {
        if (json == null) {
            throw new ParseException("it holds no claims", 0);
        }
        // The library converts to milliseconds unchecked, which would turn the far future into the
        // past.
        for (String name : List.of("exp", "nbf")) {
            if (json.get(name) instanceof Number seconds
                    && Math.abs(seconds.doubleValue()) * 1_000 >= (double) Long.MAX_VALUE) {
                throw new ParseException(name + " is out of range", 0);
            }
        }
        JWTClaimsSet claims = JWTClaimsSet.parse(json);
        // Amazon Cognito's access tokens name their app client instead of an audience.
        return !json.containsKey("aud")
                        && "access".equals(json.get("token_use"))
                        && json.get("client_id") instanceof String client
                ? new JWTClaimsSet.Builder(claims).audience(client).build()
                : claims;
    }

    /** What a token claims, before any verification; no claims if they are unreadable. */
    static JWTClaimsSet unverified(JWT token) {
        try {
            return parse(
                    token instanceof SignedJWT signed ? signed.getPayload().toJSONObject() : null);
        } catch (ParseException | RuntimeException _) {
            return new JWTClaimsSet.Builder().build();
        }
    }
}
