package io.carillon.config.bridge;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import io.carillon.pem.KeyPassword;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * TLS of a bridge towards the other broker; all files are PEM.
 *
 * @param ca who signs that broker's certificate; empty for those that Java knows
 * @param certificate this broker's own, if that one asks for it; present with its key
 * @param verifyHost whether the certificate has to be for the address that is configured
 */
public record BridgeTlsConfig(
        Optional<Path> ca,
        Optional<Path> certificate,
        Optional<Path> privateKey,
        KeyPassword privateKeyPassword,
        boolean verifyHost) {
    private static final String PREFIX = "bridges.*.tls.";

    static final KeyGroup KEYS = new KeyGroup();

    static final Key<Boolean> ENABLED =
            KEYS.add(
                    new Key<>(
                            PREFIX + "enabled",
                            Types.BOOLEAN,
                            "false",
                            "true",
                            Key.Kind.PLAIN,
                            "Whether it connects by TLS; false if absent"));

    static final Key<Path> CA =
            KEYS.optional(
                    PREFIX + "ca",
                    Types.PATH,
                    "remote-ca.pem",
                    "PEM file of who signs that broker's certificate; without it those that Java"
                            + " knows");

    static final Key<Path> CERTIFICATE =
            KEYS.optional(
                    PREFIX + "certificate",
                    Types.PATH,
                    "bridge.pem",
                    "PEM file of the certificate by which this broker proves itself, with its"
                            + " chain");

    static final Key<Path> PRIVATE_KEY =
            KEYS.optional(
                    PREFIX + "privateKey",
                    Types.PATH,
                    "bridge.key",
                    "PEM file of that certificate's private key");

    static final Key<String> PRIVATE_KEY_PASSWORD = KEYS.privateKeyPassword(PREFIX);

    static final Key<Boolean> VERIFY_HOST =
            KEYS.of(
                    PREFIX + "verifyHost",
                    Types.BOOLEAN,
                    "true",
                    "Whether that broker's certificate has to be for its address in remotes");

    static Optional<BridgeTlsConfig> from(Values values, String name, Problems problems) {
        if (!values.find(ENABLED, ENABLED.path(name)).orElseThrow()) {
            for (Key<?> key : List.of(CA, CERTIFICATE, PRIVATE_KEY, PRIVATE_KEY_PASSWORD)) {
                String path = key.path(name);
                if (values.isGiven(path)) {
                    problems.add(
                            values.origin(path), path + " needs " + ENABLED.path(name) + ": true");
                }
            }
            return Optional.empty();
        }
        Optional<Path> certificate = values.file(CERTIFICATE, CERTIFICATE.path(name), problems);
        Optional<Path> privateKey = values.file(PRIVATE_KEY, PRIVATE_KEY.path(name), problems);
        if (certificate.isPresent() != privateKey.isPresent()) {
            problems.add(
                    "bridge "
                            + name
                            + " needs both "
                            + CERTIFICATE.path(name)
                            + " and "
                            + PRIVATE_KEY.path(name)
                            + ", or neither");
        }
        String password = PRIVATE_KEY_PASSWORD.path(name);
        return Optional.of(
                new BridgeTlsConfig(
                        values.file(CA, CA.path(name), problems),
                        certificate,
                        privateKey,
                        new KeyPassword(values.find(PRIVATE_KEY_PASSWORD, password), password),
                        values.find(VERIFY_HOST, VERIFY_HOST.path(name)).orElseThrow()));
    }
}
