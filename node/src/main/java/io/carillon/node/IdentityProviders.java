package io.carillon.node;

import io.carillon.auth.AuthException;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.ProviderStatus;
import io.carillon.auth.jwt.TokenCheck;
import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.JwtConfig;
import io.carillon.config.auth.OidcConfig;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The token verifiers of MQTT clients and of administrators. */
final class IdentityProviders {
    private final Optional<TokenCheck> clients;
    private final Optional<TokenVerifier> admins;

    IdentityProviders(
            CarillonConfig config,
            FailedAttempts failures,
            Runnable onKeyWithdrawal,
            ShutdownStack parts)
            throws AuthException {
        InstantSource clock = InstantSource.system();
        Optional<JwtConfig> jwt = config.auth().jwt();
        clients =
                jwt.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                parts.add(
                                        "tokens",
                                        new TokenCheck(
                                                jwt.get(), clock, failures, onKeyWithdrawal)));
        Optional<OidcConfig> oidc = config.admin().oidc();
        admins =
                oidc.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                parts.add(
                                        "admin tokens",
                                        new TokenVerifier(oidc.get().tokens(), clock, () -> {})));
    }

    Optional<TokenCheck> clients() {
        return clients;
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
