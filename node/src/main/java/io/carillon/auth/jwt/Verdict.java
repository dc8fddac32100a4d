package io.carillon.auth.jwt;

import com.nimbusds.jwt.JWTClaimsSet;
import io.carillon.auth.Proof;
import org.jspecify.annotations.Nullable;

/** The result of verifying a token. */
public sealed interface Verdict {
    /**
     * The issuer vouches for the claims.
     *
     * @param signature reports the withdrawal of the signing key
     * @param headerType the typ of a JWT's header
     */
    record Valid(JWTClaimsSet claims, Proof signature, @Nullable String headerType)
            implements Verdict {}

    /** The token is rejected, and a retry will not help. */
    record Invalid(String cause) implements Verdict {}

    /** The provider is needed, but unavailable. */
    record Unavailable(String cause) implements Verdict {}
}
