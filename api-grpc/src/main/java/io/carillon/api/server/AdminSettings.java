package io.carillon.api.server;

import io.carillon.api.access.AdminUsers;
import io.carillon.api.access.ApiTokens;
import io.carillon.api.access.IdentityProvider;
import io.carillon.api.access.RevokedUsers;
import io.carillon.api.access.Role;
import io.carillon.api.access.TrustedProxies;
import io.carillon.pem.KeyPassword;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The address and callers of the admin API.
 *
 * @param localToken the directory for the local token
 * @param tokens the file of admin tokens
 * @param certificates the roles of client certificates, by the common name of their subject
 */
public record AdminSettings(
        InetSocketAddress bind,
        Path localToken,
        Optional<Path> tokens,
        ApiTokens apiTokens,
        Optional<Tls> tls,
        Map<String, Role> certificates,
        AdminUsers users,
        RevokedUsers revoked,
        TrustedProxies proxies,
        Optional<IdentityProvider> provider) {
    /**
     * PEM files.
     *
     * @param clientCa the CAs of client certificates; without it, none is requested
     */
    public record Tls(
            Path certificate,
            Path privateKey,
            KeyPassword privateKeyPassword,
            Optional<Path> clientCa,
            boolean allowExpiredCa) {}

    public AdminSettings {
        certificates = Map.copyOf(certificates);
    }
}
