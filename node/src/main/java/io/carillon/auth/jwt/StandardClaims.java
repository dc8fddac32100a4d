package io.carillon.auth.jwt;

import com.nimbusds.jwt.JWTClaimsSet;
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
        return JWTClaimsSet.parse(json);
    }
}
