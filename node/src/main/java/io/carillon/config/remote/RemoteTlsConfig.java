package io.carillon.config.remote;

import io.carillon.pem.KeyPassword;
import java.nio.file.Path;
import java.util.Optional;

/**
 * TLS to another server. All files are PEM.
 *
 * @param ca the CA of the server's certificate; empty for the JDK's trust store
 * @param certificate the client certificate, if the server requests one; present with its key
 * @param verifyHost whether the certificate must match the configured address
 */
public record RemoteTlsConfig(
        Optional<Path> ca,
        Optional<Path> certificate,
        Optional<Path> privateKey,
        KeyPassword privateKeyPassword,
        boolean verifyHost) {}
