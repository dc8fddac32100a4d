package io.carillon.auth.oidc;

import com.google.rpc.Code;
import com.nimbusds.jwt.JWT;
import io.carillon.api.Refused;
import io.carillon.api.access.Caller;
import io.carillon.api.access.IdentityProvider;
import io.carillon.api.access.Role;
import io.carillon.auth.AuthException;
import io.carillon.auth.Claims;
import io.carillon.auth.Proof;
import io.carillon.auth.jwt.ClientSecret;
import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.auth.jwt.Verdict;
import io.carillon.config.auth.OidcConfig;
import io.carillon.loop.AnyThread;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the provider's claims into callers of the admin API. */
@AnyThread
public final class AdminProvider implements IdentityProvider, AutoCloseable {
    /** Keeps the provider's names apart from local users and tokens in the audit log. */
    private static final String PREFIX = "sso:";

    /** The broker's own tokens, which are never sent to the provider. */
    private static final Pattern LOCAL_TOKEN = Pattern.compile("carillon[-_]|login\\.");

    private static final int SIGN_ONS_MAX = 32;

    private final OidcConfig config;
    private final TokenVerifier tokens;
    private final Predicate<String> lockedOut;
    private final InstantSource clock;
    private final Optional<CodeFlow> flow;
    private final Semaphore signOns = new Semaphore(SIGN_ONS_MAX);

    public AdminProvider(
            OidcConfig config,
            TokenVerifier tokens,
            Predicate<String> lockedOut,
            InstantSource clock)
            throws AuthException {
        if (config.clientSecretFile().isPresent()) {
            var _ = ClientSecret.read(config.clientSecretFile().get());
        }
        this.config = config;
        this.tokens = tokens;
        this.lockedOut = lockedOut;
        this.clock = clock;
        this.flow =
                config.console().isPresent()
                        ? Optional.of(new CodeFlow(config, tokens))
                        : Optional.empty();
    }

    @Override
    public Optional<Caller> authenticate(String token, String address) throws Refused {
        Optional<JWT> jwt = tokens.parse(token);
        boolean opaque = tokens.introspects() && !LOCAL_TOKEN.matcher(token).lookingAt();
        if (config.tokens().audiences().isEmpty() || (jwt.isEmpty() && !opaque)) {
            return Optional.empty();
        }
        Verdict.Valid valid =
                require(jwt.map(tokens::verify).orElseGet(() -> tokens.introspect(token)).join());
        if (config.deviceAudiences().stream().anyMatch(valid.claims().getAudience()::contains)) {
            throw rejected("its token is also for MQTT clients (auth.jwt.audience)");
        }
        Instant expiry =
                valid.claims()
                        .getExpirationTime()
                        .toInstant()
                        .plusSeconds(config.tokens().clockSkewSeconds());
        return Optional.of(caller(valid, expiry, address));
    }

    @Override
    public boolean offersSignOn() {
        return flow.isPresent();
    }

    @Override
    public Redirect beginSignOn() throws Refused {
        try {
            return flow.orElseThrow().begin();
        } catch (CompletionException _) {
            throw unavailable(
                    "the identity provider's discovery document is unavailable or invalid");
        }
    }

    @Override
    public SignOn finishSignOn(String code, String verifier, String address) throws Refused {
        if (!signOns.tryAcquire()) {
            throw unavailable("too many sign-ons are in progress");
        }
        try {
            Verdict.Valid valid = require(flow.orElseThrow().finish(code, verifier));
            Duration lifetime = config.console().orElseThrow().sessionLifetime();

            return new SignOn(caller(valid, clock.instant().plus(lifetime), address), lifetime);

        } finally {
            signOns.release();
        }
    }

    private Caller caller(Verdict.Valid token, Instant expiry, String address) throws Refused {
        Claims claims = new Claims(token.claims().getClaims());
        try {
            List<String> names = names(claims);
            String name = PREFIX + names.getFirst();
            Role role = role(claims, name);
            Proof signature = token.signature();
            Caller.Credentials credentials =
                    () -> {
                        requireCurrent(names, signature, expiry);
                        return role;
                    };
            return new Caller(name, credentials.currentRole(), address, credentials)
                    .withAliases(names.stream().skip(1).map(PREFIX::concat).toList());
        } catch (AuthException e) {
            throw rejected("its token is not accepted: " + e.getMessage());
        }
    }

    /** All names of the person; a ban of any of them applies. */
    private List<String> names(Claims claims) throws Refused {
        List<String> names =
                Stream.concat(config.userClaims().stream(), Stream.of("sub"))
                        .flatMap(claim -> claims.textIfAny(claim).stream())
                        .toList();
        if (names.isEmpty()) {
            throw rejected("its token has none of the claims " + config.userClaims());
        }
        return names;
    }

    private Role role(Claims claims, String name) throws AuthException, Refused {
        String claim = config.rolesClaim();
        // Only scopes are separated by spaces: the group "former admins" is not "admins".
        Optional<String> single =
                Set.of("scope", "scp").contains(claim) ? Optional.empty() : claims.textIfAny(claim);
        Set<String> values = single.isPresent() ? Set.of(single.get()) : claims.words(claim);
        return values.stream()
                .flatMap(value -> Role.of(config.roles().getOrDefault(value, "")).stream())
                .max(Comparator.naturalOrder())
                .orElseThrow(
                        () ->
                                new Refused(
                                        Code.PERMISSION_DENIED,
                                        "%s has no role: no value of the claim %s is in admin.oidc.roles; ask an admin for access"
                                                .formatted(name, claim)));
    }

    private void requireCurrent(List<String> names, Proof signature, Instant expiry)
            throws Refused {
        for (String name : names) {
            if (lockedOut.test(name) || lockedOut.test(PREFIX + name)) {
                throw new Refused(
                        Code.UNAUTHENTICATED,
                        "the user " + name + " is banned or revoked; ask an admin for access");
            }
        }
        String ended =
                clock.instant().isBefore(expiry)
                        ? signature.whyWithdrawn()
                        : "its token has expired";
        if (ended != null) {
            throw rejected(ended);
        }
    }

    private static Verdict.Valid require(Verdict verdict) throws Refused {
        return switch (verdict) {
            case Verdict.Valid valid -> valid;
            case Verdict.Invalid(String cause) -> throw rejected(cause);
            case Verdict.Unavailable(String cause) -> throw unavailable(cause);
        };
    }

    private static Refused rejected(String cause) {
        return new Refused(
                Code.UNAUTHENTICATED,
                "the login is rejected: " + cause + "; sign in again or request a new token");
    }

    private static Refused unavailable(String cause) {
        return new Refused(
                Code.UNAVAILABLE,
                "the login cannot be checked: " + cause + "; try again, or use a local token");
    }

    @Override
    public void close() {
        flow.ifPresent(CodeFlow::close);
    }
}
