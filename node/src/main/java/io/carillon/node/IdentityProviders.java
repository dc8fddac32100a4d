package io.carillon.node;

import io.carillon.auth.AuthException;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.EnhancedAuthenticator;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.ProviderStatus;
import io.carillon.auth.jwt.TokenCheck;
import io.carillon.auth.jwt.TokenMethod;
import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.JwtConfig;
import io.carillon.config.auth.JwtKeys;
import io.carillon.config.auth.LoginMethod;
import io.carillon.config.auth.OidcConfig;
import io.carillon.config.listener.ListenerAccess;
import io.carillon.metrics.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The token verifiers of MQTT clients and of administrators. */
final class IdentityProviders {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.jwt");

    private final Optional<TokenCheck> clients;
    private final Optional<TokenVerifier> admins;
    private final boolean readyWithoutKeys;
    private final Optional<Path> introspectionMarker;

    IdentityProviders(
            CarillonConfig config,
            FailedAttempts failures,
            Optional<Path> dataDir,
            Predicate<String> isRestrictedGroup,
            Runnable onKeyWithdrawal,
            ShutdownStack parts)
            throws AuthException {
        InstantSource clock = InstantSource.system();
        Optional<Path> clientKeys = dataDir.map(dir -> dir.resolve("jwt-keys.json"));
        Optional<Path> adminKeys = dataDir.map(dir -> dir.resolve("oidc-keys.json"));
        introspectionMarker = dataDir.map(dir -> dir.resolve("introspection-used"));
        readyWithoutKeys = config.get(JwtKeys.READY_WITHOUT_KEYS);
        Optional<JwtConfig> jwt = config.auth().jwt();
        clients =
                jwt.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                parts.add(
                                        "tokens",
                                        new TokenCheck(
                                                jwt.get(),
                                                clock,
                                                failures,
                                                clientKeys,
                                                isRestrictedGroup,
                                                onKeyWithdrawal)));
        Optional<OidcConfig> oidc = config.admin().oidc();
        admins =
                oidc.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                parts.add(
                                        "admin tokens",
                                        new TokenVerifier(
                                                oidc.get().tokens(), clock, adminKeys, () -> {})));
    }

    /** The check of JWTs, if the listener offers it. */
    Optional<CredentialCheck> jwt(ListenerAccess listener) {
        return clients.isPresent() && listener.offers(LoginMethod.JWT)
                ? Optional.of(clients.get())
                : Optional.empty();
    }

    Optional<CredentialCheck> introspection(ListenerAccess listener) {
        return clients.isPresent() && listener.offers(LoginMethod.INTROSPECTION)
                ? clients.get().opaque()
                : Optional.empty();
    }

    Optional<EnhancedAuthenticator> enhanced(ListenerAccess listener) {
        List<CredentialCheck> checks =
                Stream.concat(jwt(listener).stream(), introspection(listener).stream()).toList();
        return checks.isEmpty() ? Optional.empty() : Optional.of(new TokenMethod(checks));
    }

    /**
     * Stops a rolling restart at a node without keys. A later loss of keys affects all nodes alike,
     * so it leaves them ready for other clients.
     */
    void delayUntilTokensWork(Readiness readiness) {
        if (clients.isPresent() && !readyWithoutKeys) {
            readiness.notReady(
                    "jwt",
                    "the token issuer's keys are not loaded; check the identity provider, or set auth.jwt.readyWithoutKeys");
            var _ = clients.get().verifier().keysLoaded().thenRun(() -> readiness.ready("jwt"));
            if (clients.get().verifier().introspects() && introspectionMarker.isPresent()) {
                awaitIntrospection(readiness, introspectionMarker.get());
            }
        }
    }

    /** Only a node that has had opaque tokens waits: JWTs work without the endpoint. */
    private void awaitIntrospection(Readiness readiness, Path marker) {
        TokenVerifier verifier = clients.orElseThrow().verifier();
        if (Files.exists(marker)) {
            readiness.notReady(
                    "introspection",
                    "token introspection is unavailable; check the identity provider, or set auth.jwt.readyWithoutKeys");
            var _ = verifier.introspectionReached().thenRun(() -> readiness.ready("introspection"));
        } else {
            var _ = verifier.introspectionUsed().thenRun(() -> create(marker));
        }
    }

    private static void create(Path marker) {
        try {
            Files.writeString(marker, "");
        } catch (IOException e) {
            LOG.warn(
                    "cannot create {}, so a restart will not wait for the identity provider: {}",
                    marker,
                    e.toString());
        }
    }

    Optional<TokenVerifier> admins() {
        return admins;
    }

    // No method references here: linking them needs the JOSE library, which is optional when
    // embedded.
    void tick() {
        if (clients.isPresent()) {
            clients.get().verifier().tick();
        }
        if (admins.isPresent()) {
            admins.get().tick();
        }
    }

    /** By the label that the metrics use. */
    Map<String, ProviderStatus> statuses() {
        Map<String, ProviderStatus> all = new TreeMap<>();
        if (clients.isPresent()) {
            TokenVerifier verifier = clients.get().verifier();
            verifier.keyStatus().ifPresent(status -> all.put("clients", status));
            verifier.introspectionStatus().ifPresent(status -> all.put("introspection", status));
        }
        if (admins.isPresent()) {
            admins.get().keyStatus().ifPresent(status -> all.put("admin", status));
            admins.get()
                    .introspectionStatus()
                    .ifPresent(status -> all.put("admin-introspection", status));
        }
        return all;
    }
}
