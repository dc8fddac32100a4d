package io.carillon.auth.jwt;

import com.nimbusds.jwt.JWTClaimsSet;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Claims;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.Proof;
import io.carillon.config.auth.JwtConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives a client's identity and permissions from its verified token. */
@AnyThread
final class TokenRules {
    private final JwtConfig config;

    private record TokenProof(Proof signature, boolean forClientId) implements Proof {
        @Override
        public @Nullable String whyWithdrawn() {
            return signature.whyWithdrawn();
        }

        @Override
        public boolean isForClientId() {
            return forClientId;
        }
    }

    TokenRules(JwtConfig config) {
        this.config = config;
    }

    AuthResult.Final judge(Verdict verdict, Login login) {
        return switch (verdict) {
            case Verdict.Valid(JWTClaimsSet claims, Proof signature) ->
                    identify(
                            claims,
                            config.disconnectOnKeyWithdrawal() ? signature : Proof.LASTING,
                            login);
            case Verdict.Invalid(String cause) -> refused(cause);
            case Verdict.Unavailable(String cause) ->
                    new AuthResult.Refused(ReasonCode.SERVER_UNAVAILABLE, cause);
        };
    }

    private AuthResult.Final identify(JWTClaimsSet token, Proof signature, Login login) {
        try {
            Claims claims = new Claims(token.getClaims());
            JwtConfig.Claims names = config.claims();
            if (names.clientId().isPresent()) {
                String clientId = claims.text(names.clientId().get());
                if (!login.clientId().equals(clientId)) {
                    return new AuthResult.Refused(
                            ReasonCode.CLIENT_IDENTIFIER_NOT_VALID,
                            "its token is for client id " + clientId);
                }
            }
            String user = claims.text(names.userName());
            if (user == null) {
                return refused("its token has no claim " + names.userName());
            }
            Proof proof = new TokenProof(signature, names.clientId().isPresent());
            return new AuthResult.Accepted(Identity.of(user, login, grant(token, claims), proof));
        } catch (AuthException | RuntimeException e) {
            return refused("its token is not accepted: " + e.getMessage());
        }
    }

    private Grant grant(JWTClaimsSet token, Claims claims) throws AuthException {
        Optional<String> groups = config.claims().groups();
        return new Grant(
                groups.isPresent() ? claims.words(groups.get()) : Set.of(),
                filters(config.claims().publish(), claims),
                filters(config.claims().subscribe(), claims),
                token.getExpirationTime()
                        .toInstant()
                        .plus(Duration.ofSeconds(config.clockSkewSeconds())));
    }

    private static @Nullable List<TopicFilter> filters(Optional<String> name, Claims claims)
            throws AuthException {
        return name.isPresent() ? claims.filters(name.get()) : null;
    }

    static AuthResult.Refused refused(String cause) {
        return new AuthResult.Refused(ReasonCode.BAD_USER_NAME_OR_PASSWORD, cause);
    }
}
