package io.carillon.node.admin;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.access.AdminUsers;
import io.carillon.api.access.ApiTokens;
import io.carillon.api.access.IdentityProvider;
import io.carillon.api.access.RevokedUsers;
import io.carillon.api.access.Role;
import io.carillon.api.access.TrustedProxies;
import io.carillon.api.http.HttpSettings;
import io.carillon.api.server.AdminSettings;
import io.carillon.api.v1.ClientLimits;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Login;
import io.carillon.auth.login.CredentialCheck;
import io.carillon.auth.oidc.AdminProvider;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.OidcConfig;
import io.carillon.config.node.AdminConfig;
import io.carillon.config.node.AdminHttpConfig;
import io.carillon.config.node.AdminTlsConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.node.access.ClientAccess;
import io.carillon.node.access.PasswordLogins;
import io.carillon.node.deployment.ShutdownStack;
import io.carillon.node.deployment.StartException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Translates the configuration for the admin API. */
final class AdminSetup {
    /** Room for a request's fields other than its Base64 payload. */
    private static final int FIELDS_BYTES = 128 << 10;

    private AdminSetup() {}

    static AdminSettings grpc(
            CarillonConfig config,
            PasswordLogins passwords,
            ApiTokens apiTokens,
            Optional<IdentityProvider> provider,
            RevokedUsers revoked) {
        AdminConfig admin = config.admin();
        return new AdminSettings(
                admin.bind().toSocketAddress(),
                config.dataDir(),
                admin.tokens(),
                apiTokens,
                admin.tls()
                        .map(
                                tls ->
                                        new AdminSettings.Tls(
                                                tls.certificate(),
                                                tls.privateKey(),
                                                tls.privateKeyPassword(),
                                                tls.clientCa(),
                                                tls.allowExpiredCa())),
                roles(admin.tls().map(AdminTlsConfig::clients).orElse(Map.of())),
                admin.users().isEmpty() ? AdminUsers.NONE : users(admin, passwords.operatorCheck()),
                revoked,
                proxies(admin),
                provider);
    }

    static Optional<AdminProvider> provider(
            CarillonConfig config, ClientAccess access, ShutdownStack parts) throws StartException {
        Optional<OidcConfig> oidc = config.admin().oidc();
        if (oidc.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    parts.add(
                            "single sign-on",
                            new AdminProvider(
                                    oidc.get(),
                                    access.providers().admins().orElseThrow(),
                                    access::isLockedOut,
                                    InstantSource.system())));
        } catch (AuthException e) {
            throw new StartException("admin.oidc can't be used: " + e.getMessage());
        }
    }

    static HttpSettings http(CarillonConfig config, AdminHttpConfig http) {
        int bodyBytesMax = config.get(MqttKeys.MAX_PACKET_SIZE) / 3 * 4 + FIELDS_BYTES;
        return new HttpSettings(
                http.bind().toSocketAddress(),
                !http.chosen(),
                bodyBytesMax,
                http.requestRate(),
                proxies(config.admin()));
    }

    static ClientLimits clientLimits(CarillonConfig config) {
        return ClientLimits.newBuilder()
                .setPacketBytes(config.get(MqttKeys.MAX_PACKET_SIZE))
                .setSubscriptions(config.get(MqttKeys.MAX_SUBSCRIPTIONS_PER_CLIENT))
                .setQueueMessages(config.get(MqttKeys.QUEUE_MAX_MESSAGES))
                .setQueueBytes(config.get(MqttKeys.QUEUE_MAX_BYTES))
                .build();
    }

    private static Map<String, Role> roles(Map<String, String> words) {
        return words.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, each -> Role.of(each.getValue()).orElseThrow()));
    }

    /** Admin passwords are checked and rate-limited like those of clients. */
    private static AdminUsers users(AdminConfig admin, CredentialCheck check) {
        return new AdminUsers(
                roles(admin.users()),
                (user, password, from) -> {
                    CompletableFuture<Optional<AuthResult.Final>> result =
                            new CompletableFuture<>();
                    check.check(
                            new Login(
                                    "",
                                    user,
                                    password,
                                    null,
                                    from,
                                    admin.bind().toSocketAddress(),
                                    "admin"),
                            result::complete);
                    AuthResult.Final outcome = result.join().orElseThrow();
                    if (outcome instanceof AuthResult.Refused refusal
                            && (refusal.reason() == ReasonCode.SERVER_UNAVAILABLE
                                    || refusal.reason() == ReasonCode.SERVER_BUSY)) {
                        throw new Refused(Code.UNAVAILABLE, refusal.cause());
                    }
                    if (outcome instanceof AuthResult.Refused refusal
                            && refusal.reason() != ReasonCode.BAD_USER_NAME_OR_PASSWORD) {
                        throw new Refused(
                                Code.RESOURCE_EXHAUSTED,
                                "too many failed logins; wait a minute, or use a token");
                    }
                    return outcome instanceof AuthResult.Accepted accepted
                            ? Optional.of(() -> accepted.identity().proof().whyWithdrawn() == null)
                            : Optional.empty();
                });
    }

    private static TrustedProxies proxies(AdminConfig admin) {
        return new TrustedProxies(
                address -> admin.trustedProxies().stream().anyMatch(each -> each.has(address)));
    }
}
