package io.carillon.config.cluster;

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
 * Mutual TLS between nodes. All files are PEM.
 *
 * @param certificate this node's certificate chain
 * @param authority a CA that signs only node certificates
 */
public record PeerTlsConfig(
        Path certificate,
        Path privateKey,
        KeyPassword privateKeyPassword,
        Path authority,
        boolean allowPlaintext,
        boolean allowExpiredCa) {
    private static final String PREFIX = "cluster.tls.";

    public static final KeyGroup KEYS = new KeyGroup();

    static final Key<Path> CERTIFICATE =
            KEYS.optional(
                    PREFIX + "certificate",
                    Types.PATH,
                    "node.pem",
                    "This node's certificate chain (PEM) for mutual TLS (mTLS) between nodes");

    static final Key<Path> PRIVATE_KEY =
            KEYS.optional(
                    PREFIX + "privateKey",
                    Types.PATH,
                    "node.key",
                    "PEM file of the certificate's private key");

    static final Key<String> PRIVATE_KEY_PASSWORD = KEYS.privateKeyPassword(PREFIX);

    static final Key<Path> AUTHORITY =
            KEYS.optional(
                    PREFIX + "authority",
                    Types.PATH,
                    "nodes-ca.pem",
                    "Certificate (PEM) of the CA that signs node certificates; use a dedicated CA. Alias:"
                            + " cluster.tls.ca");

    static final Key<Boolean> ALLOW_EXPIRED_CA = KEYS.allowExpiredCa(PREFIX);
    static final Key<Boolean> ALLOW_PLAINTEXT =
            KEYS.of(
                    PREFIX + "allowPlaintext",
                    Types.BOOLEAN,
                    "false",
                    "Accept nodes without TLS, and so without authentication. Needed to run without cluster.tls beyond loopback, and to enable or disable TLS by rolling restarts");

    /** These must be set together. */
    static final List<Key<Path>> FILES = List.of(CERTIFICATE, PRIVATE_KEY, AUTHORITY);

    /** Empty unless all are given. */
    public static Optional<PeerTlsConfig> from(Values values) {
        if (!FILES.stream().allMatch(key -> values.isGiven(key.path()))) {
            return Optional.empty();
        }
        return Optional.of(
                new PeerTlsConfig(
                        values.get(CERTIFICATE),
                        values.get(PRIVATE_KEY),
                        new KeyPassword(
                                values.find(PRIVATE_KEY_PASSWORD), PRIVATE_KEY_PASSWORD.path()),
                        values.get(AUTHORITY),
                        values.get(ALLOW_PLAINTEXT),
                        values.get(ALLOW_EXPIRED_CA)));
    }

    static void check(Values values, Problems problems) {
        boolean any = FILES.stream().anyMatch(key -> values.isGiven(key.path()));
        for (Key<Path> key : FILES) {
            if (values.file(key, problems).isEmpty() && any) {
                problems.add("cluster.tls needs " + key.path() + ": " + key.comment());
            }
        }
        if (!any && !values.get(ALLOW_PLAINTEXT) && !AddressConfig.from(values).isLoopback()) {
            problems.add(
                    "other hosts can reach the cluster ports, where anyone could join as a node and read all data:"
                            + " set cluster.tls.certificate, cluster.tls.privateKey and cluster.tls.authority. If the"
                            + " cluster already runs without TLS, or only its nodes can reach these ports, set"
                            + " cluster.tls.allowPlaintext to true. See docs/cluster.md#encryption-between-nodes");
        }
    }
}
