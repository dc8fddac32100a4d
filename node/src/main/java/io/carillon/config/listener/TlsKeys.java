package io.carillon.config.listener;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys {@code listeners.NAME.tls.*}, and their validation. */
public final class TlsKeys {
    private static final String PREFIX = "listeners.*.tls.";

    static final KeyGroup KEYS = new KeyGroup();

    static final Key<Path> CERTIFICATE =
            KEYS.optional(
                    PREFIX + "certificate",
                    Types.PATH,
                    "server.pem",
                    "Server certificate chain (PEM); required for mqtts, wss and mqttsns");

    static final Key<Path> PRIVATE_KEY =
            KEYS.optional(
                    PREFIX + "privateKey",
                    Types.PATH,
                    "server.key",
                    "Private key (PEM) of the server certificate; required for mqtts, wss and mqttsns");

    static final Key<String> PRIVATE_KEY_PASSWORD = KEYS.privateKeyPassword(PREFIX);

    static final Key<Path> CLIENT_CA =
            KEYS.optional(
                    PREFIX + "clientCa",
                    Types.PATH,
                    "clients-ca.pem",
                    "CA certificates (PEM) for verifying client certificates");

    public static final Key<ClientAuth> CLIENT_AUTH =
            KEYS.of(
                    PREFIX + "clientAuth",
                    Types.choice(ClientAuth.class),
                    "none",
                    "Client certificates for mutual TLS (mTLS): none, optional or required");

    static final Key<Path> CLIENT_CRL =
            KEYS.optional(
                    PREFIX + "clientCrl",
                    Types.PATH,
                    "clients-crl.pem",
                    "Certificate revocation lists (CRLs, PEM), one per CA; if unset, revocation is not checked");

    static final Key<Boolean> CLIENT_FINGERPRINTS =
            KEYS.of(
                    PREFIX + "clientFingerprints",
                    Types.BOOLEAN,
                    "false",
                    "Instead of clientCa, accept the client certificates that carillonctl cert bind has tied to a stored user");

    static final Key<Boolean> ALLOW_EXPIRED_CA = KEYS.allowExpiredCa(PREFIX);
    public static final Key<List<String>> PROTOCOLS =
            KEYS.of(
                    PREFIX + "protocols",
                    Types.list(Types.text(Pattern.compile("TLSv1\\.[23]"), "TLSv1.2 or TLSv1.3")),
                    "TLSv1.2, TLSv1.3",
                    "Allowed TLS versions");

    static final Key<List<String>> CIPHERS =
            KEYS.optional(
                    PREFIX + "ciphers",
                    Types.list(
                            Types.text(
                                    Pattern.compile("TLS_[A-Z0-9_]+"),
                                    "a cipher suite such as TLS_AES_128_GCM_SHA256")),
                    "TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384",
                    "Allowed cipher suites; defaults to a secure set");

    static final Key<Boolean> SMALL_RECORDS =
            KEYS.of(
                    PREFIX + "smallRecords",
                    Types.BOOLEAN,
                    "true",
                    "Honor requests from constrained devices for small TLS records (RFC 6066, RFC 8449)");

    /** These do not apply to DTLS, which uses version 1.2 and the JDK's default cipher suites. */
    static final List<Key<?>> OF_STREAMS =
            List.of(PROTOCOLS, CIPHERS, SMALL_RECORDS, CLIENT_FINGERPRINTS);

    private TlsKeys() {}

    /** The listener's TLS settings; empty for plaintext types, or if a file is missing. */
    static Optional<TlsConfig> from(
            Values values, String name, ListenerType type, Problems problems) {
        if (!type.isTls()) {
            return Optional.empty();
        }
        Optional<Path> certificate = file(CERTIFICATE, values, name, true, problems);
        Optional<Path> privateKey = file(PRIVATE_KEY, values, name, true, problems);
        ClientAuth clientAuth =
                values.find(CLIENT_AUTH, CLIENT_AUTH.path(name)).orElse(ClientAuth.NONE);
        boolean fingerprints =
                values.find(CLIENT_FINGERPRINTS, CLIENT_FINGERPRINTS.path(name)).orElseThrow();
        boolean needsCa = clientAuth != ClientAuth.NONE && !fingerprints;
        Optional<Path> clientCa = file(CLIENT_CA, values, name, needsCa, problems);
        Optional<Path> clientCrl = file(CLIENT_CRL, values, name, false, problems);
        if (fingerprints
                && (clientAuth == ClientAuth.NONE
                        || clientCa.isPresent()
                        || clientCrl.isPresent())) {
            problems.add(
                    CLIENT_FINGERPRINTS.path(name)
                            + " needs clientAuth optional or required, and no clientCa or clientCrl; use another listener for clients with a CA");
        }
        if (certificate.isEmpty() || privateKey.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new TlsConfig(
                        certificate.get(),
                        privateKey.get(),
                        values.find(PRIVATE_KEY_PASSWORD, PRIVATE_KEY_PASSWORD.path(name)),
                        clientCa,
                        clientCrl,
                        clientAuth,
                        values.find(PROTOCOLS, PROTOCOLS.path(name)).orElseThrow(),
                        values.find(CIPHERS, CIPHERS.path(name)).orElse(List.of()),
                        values.find(SMALL_RECORDS, SMALL_RECORDS.path(name)).orElseThrow(),
                        values.find(ALLOW_EXPIRED_CA, ALLOW_EXPIRED_CA.path(name)).orElseThrow(),
                        fingerprints));
    }

    private static Optional<Path> file(
            Key<Path> key, Values values, String name, boolean needed, Problems problems) {
        String path = key.path(name);
        Optional<Path> file = values.file(key, path, problems);
        if (file.isEmpty() && needed) {
            problems.add("listener " + name + " needs " + path + ": " + key.comment());
        }

        return file;
    }
}
