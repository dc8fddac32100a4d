package io.carillon.config.certificate;

import io.carillon.config.CarillonConfig;
import io.carillon.config.cluster.ClusterKeys;
import io.carillon.config.cluster.PeerTlsConfig;
import io.carillon.config.listener.ClientAuth;
import io.carillon.config.listener.TlsConfig;
import io.carillon.config.node.AdminTlsConfig;
import io.carillon.pem.Authorities;
import io.carillon.pem.Authorities.Fault;
import io.carillon.pem.Authorities.Unusable;
import io.carillon.pem.CertificateChain;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.ChainTrust;
import io.carillon.pem.RevocationLists;
import io.carillon.pem.TlsIdentity;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;

/** Finds certificates that lock out clients or nodes, or that admit too many. */
public final class CertificateChecks {
    /**
     * The finding for a file that cannot be read. Startup and {@code --check} fail when they load
     * such a file.
     */
    public static final String UNREADABLE = "CertificateUnreadable";

    private static final String SHARED_CA = "SharedClusterCa";
    private static final String UNUSABLE = "CertificateUnusable";

    /** The extended key usages serverAuth and anyExtendedKeyUsage. */
    private static final Set<String> SERVER_PURPOSES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

    private interface Check<T> {
        void run(String section, T files) throws IOException;
    }

    private final Instant now = Instant.now();
    private final List<CertificateProblem> found = new ArrayList<>();
    private final Map<String, Authorities> clientCas = new TreeMap<>();

    private CertificateChecks() {}

    /** Checks the files as they are now. Blocks on the disk. */
    public static List<CertificateProblem> of(CarillonConfig config) {
        CertificateChecks checks = new CertificateChecks();
        config.listeners()
                .forEach(
                        (name, listener) ->
                                checks.read(
                                        "listeners." + name + ".tls",
                                        listener.tls(),
                                        (section, tls) ->
                                                checks.listener(
                                                        section, tls, TlsMaterial.read(tls))));
        if (config.admin().enabled()) {
            checks.read("admin.tls", config.admin().tls(), checks::admin);
        }
        if (config.get(ClusterKeys.ENABLED)) {
            boolean loopback = config.addresses().isLoopback();
            checks.read(
                    "cluster.tls",
                    config.clusterTls(),
                    (section, tls) -> checks.cluster(section, tls, loopback));
        }
        return checks.found.stream().distinct().toList();
    }

    /** Checks what one listener has reloaded. */
    public static List<CertificateProblem> of(
            String listener, TlsConfig tls, TlsMaterial material) {
        CertificateChecks checks = new CertificateChecks();
        checks.listener("listeners." + listener + ".tls", tls, material);
        return checks.found.stream().distinct().toList();
    }

    /**
     * Logs the problems at startup, which mostly continues: other listeners work, and renewed files
     * are reloaded.
     *
     * @return why the node must not start
     */
    public static Optional<CertificateProblem> atStartup(CarillonConfig config, Logger log) {
        for (CertificateProblem each : of(config)) {
            if (each.id().equals(SHARED_CA) && each.isError()) {
                return Optional.of(each);
            }
            if (!each.id().equals(UNREADABLE)) {
                each.log(log);
            }
        }
        return Optional.empty();
    }

    private <T> void read(String section, Optional<T> files, Check<T> check) {
        try {
            if (files.isPresent()) {
                check.run(section, files.get());
            }
        } catch (IOException e) {
            add(
                    UNREADABLE,
                    false,
                    section + ": " + e.getMessage(),
                    "Fix the files; the node uses the previous ones, but could not restart.");
        }
    }

    private void listener(String section, TlsConfig tls, TlsMaterial material) {
        server(section + ".certificate", material.server().chain());
        if (tls.clientAuth() != ClientAuth.NONE && !tls.clientFingerprints()) {
            Authorities cas = material.clients().authorities();
            clientCas.put(section + ".clientCa", cas);
            authorities(section, ".clientCa", cas);
            if (tls.clientCrl().isPresent()) {
                revocationLists(section + ".clientCrl", cas);
            }
        }
    }

    private void admin(String section, AdminTlsConfig tls) throws IOException {
        server(
                section + ".certificate",
                TlsIdentity.read(tls.certificate(), tls.privateKey(), tls.privateKeyPassword())
                        .chain());
        if (tls.clientCa().isPresent()) {
            var cas =
                    new Authorities(
                            CertificateFile.read(tls.clientCa().get()),
                            RevocationLists.NONE,
                            tls.allowExpiredCa());
            clientCas.put(section + ".clientCa", cas);
            authorities(section, ".clientCa", cas);
        }
    }

    private void cluster(String section, PeerTlsConfig tls, boolean loopback) throws IOException {
        var trust = new ChainTrust(CertificateFile.read(tls.authority()), tls.allowExpiredCa());
        X509Certificate[] chain =
                TlsIdentity.read(tls.certificate(), tls.privateKey(), tls.privateKeyPassword())
                        .chain()
                        .toArray(X509Certificate[]::new);
        try {
            trust.checkClientTrusted(chain, "UNKNOWN");
            trust.checkServerTrusted(chain, "UNKNOWN");
        } catch (CertificateException e) {
            add(
                    UNUSABLE,
                    true,
                    section + ".certificate: other nodes reject it: " + e.getMessage(),
                    "Use a valid certificate from cluster.tls.authority, with its intermediates, that allows serverAuth and clientAuth.");
        }
        authorities(section, ".authority", trust.authorities());
        boolean reliesOnTls = !loopback && !tls.allowPlaintext();
        clientCas.forEach(
                (key, cas) ->
                        shared(
                                key,
                                cas,
                                trust.authorities(),
                                reliesOnTls && key.startsWith("listeners.")));
    }

    private void shared(String key, Authorities clients, Authorities nodes, boolean isError) {
        for (X509Certificate ca : clients.all()) {
            if (!nodes.issuersOf(ca).isEmpty()
                    || nodes.all().stream()
                            .anyMatch(each -> each.getPublicKey().equals(ca.getPublicKey()))) {
                add(
                        SHARED_CA,
                        isError,
                        "%s: cluster.tls.authority also trusts %s, so its clients can join the cluster and read all data"
                                .formatted(key, ca.getSubjectX500Principal()),
                        "Give the nodes a dedicated CA; see docs/cluster.md#encryption-between-nodes."
                                + (isError
                                        ? " Until then, firewall the cluster ports and set cluster.tls.allowPlaintext."
                                        : ""));
            }
        }
    }

    private void server(String key, List<X509Certificate> chain) {
        for (int i = 0; i < chain.size(); i++) {
            // Clients may have their own, renewed certificate of a root or a cross-signed CA.
            boolean isNeeded = i == 0 || (i == 1 && !CertificateChain.isRoot(chain.get(i)));
            CertificateChain.invalidAt(chain.get(i), now)
                    .ifPresent(
                            cause ->
                                    add(
                                            UNUSABLE,
                                            isNeeded,
                                            key
                                                    + ": "
                                                    + cause
                                                    + ", so clients that verify it cannot connect",
                                            "Renew it, or correct this host's clock."));
        }
        if (!allowsServers(chain.getFirst())) {
            add(
                    UNUSABLE,
                    true,
                    key
                            + ": it is not a server certificate, so clients that verify it cannot connect",
                    "Get one with the extended key usage serverAuth.");
        }
    }

    private static boolean allowsServers(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            return purposes == null || !Collections.disjoint(purposes, SERVER_PURPOSES);
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    /** A retired CA beside a working one is only a warning. */
    private void authorities(String section, String key, Authorities cas) {
        boolean noneWorks = issuing(cas).stream().noneMatch(ca -> isUsable(cas, ca));
        for (X509Certificate ca : cas.all()) {
            if (cas.status(ca, now) instanceof Unusable(Fault fault, String cause)
                    && fault != Fault.OUTDATED_CRL
                    && cas.named(ca.getSubjectX500Principal()).stream()
                            .noneMatch(renewed -> isUsable(cas, renewed))) {
                add(
                        "CaUnusable",
                        noneWorks,
                        section
                                + key
                                + ": "
                                + cause
                                + ", so the certificates that it issued are rejected",
                        fault == Fault.REVOKED
                                ? "Replace or remove it."
                                : "Renew or remove it, or set " + section + ".allowExpiredCa.");
            }
        }
    }

    private void revocationLists(String key, Authorities cas) {
        Set<X509Certificate> issuing = issuing(cas);
        for (X509Certificate ca : cas.all()) {
            boolean isPinnedClient =
                    ca.getBasicConstraints() < 0
                            && (ca.getVersion() > 1 || !CertificateChain.isRoot(ca));
            if (!isPinnedClient
                    && isUsable(cas, ca)
                    && cas.named(ca.getSubjectX500Principal()).stream()
                            .noneMatch(cas.lists()::covers)) {
                add(
                        "CrlMissing",
                        issuing.contains(ca),
                        "%s: there is no revocation list (CRL) signed by %s, so %s"
                                .formatted(
                                        key,
                                        ca.getSubjectX500Principal(),
                                        issuing.contains(ca)
                                                ? "its clients are rejected"
                                                : "its intermediate CAs cannot be revoked, and clients that it issued directly are rejected"),
                        "Append its CRL to the file.");
            }
        }
        for (X509CRL list : cas.lists().all()) {
            cas.lists()
                    .outdated(list.getIssuerX500Principal(), now, Duration.ZERO)
                    .ifPresent(
                            cause ->
                                    add(
                                            "CrlOutdated",
                                            true,
                                            key
                                                    + ": "
                                                    + cause
                                                    + ", so the clients of that CA are rejected",
                                            "Replace the file; the node reloads it."));
        }
    }

    /** The CAs without an intermediate below them in the file. */
    private static Set<X509Certificate> issuing(Authorities cas) {
        Set<X509Certificate> issuing = new HashSet<>(cas.all());
        cas.all().stream()
                .filter(ca -> !CertificateChain.isRoot(ca))
                .flatMap(ca -> cas.issuersOf(ca).stream())
                .forEach(issuing::remove);
        return issuing;
    }

    private boolean isUsable(Authorities cas, X509Certificate ca) {
        return cas.status(ca, now) instanceof Authorities.Usable;
    }

    private void add(String id, boolean isError, String message, String fix) {
        found.add(new CertificateProblem(id, isError, message, fix));
    }
}
