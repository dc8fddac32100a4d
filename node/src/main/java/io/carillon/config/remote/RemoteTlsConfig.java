package io.carillon.config.remote;

import io.carillon.pem.KeyPassword;
import java.nio.file.Path;
import java.util.Optional;

/**
 * TLS towards another server; all files are PEM.
 *
 * @param ca who signs that server's certificate; empty for those that Java knows
 * @param certificate this broker's own, if the server asks for it; present with its key
 * @param verifyHost whether the certificate has to be for the address that is configured
 */
public record RemoteTlsConfig(
        Optional<Path> ca,
        Optional<Path> certificate,
        Optional<Path> privateKey,
        KeyPassword privateKeyPassword,
        boolean verifyHost) {}
