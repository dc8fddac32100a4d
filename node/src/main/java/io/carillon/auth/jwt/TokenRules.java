package io.carillon.auth.jwt;

import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Claims;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.config.auth.JwtConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the claims of a token, and reads its client's identity from them. Source: RFC 7519, 4.1.
 */
@AnyThread
final class TokenRules {
    private final JwtConfig config;
    private final DefaultJWTClaimsVerifier<SecurityContext> standard;

    TokenRules(JwtConfig config, InstantSource clock) {
        this.config = config;
        JWTClaimsSet.Builder exactly = new JWTClaimsSet.Builder();
        config.issuer().ifPresent(exactly::issuer);
        this.standard =
                new DefaultJWTClaimsVerifier<>(
                        config.audiences().isEmpty() ? null : Set.copyOf(config.audiences()),
                        exactly.build(),
                        // One without an end could never be withdrawn.
                        Set.of("exp"),
                        Set.of()) {
                    @Override
                    protected Date currentTime() {
                        return Date.from(clock.instant());
                    }
                };
        standard.setMaxClockSkew((int) config.clockSkewSeconds());
    }

    /** Who a client is, by a token whose signature is good. */
    AuthResult.Final judge(JWTClaimsSet token, Login login) {
        try {
            standard.verify(token, null);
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
            Grant grant = grant(token, claims);
            return new AuthResult.Accepted(
                    names.clientId().isPresent()
                            ? Identity.forClientId(user, login, grant)
                            : Identity.of(user, login, grant));
        } catch (BadJWTException | AuthException e) {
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
