package io.carillon.pem;

import io.carillon.pem.Authorities.Fault;
import io.carillon.pem.Authorities.Status;
import io.carillon.pem.Authorities.Unusable;
import io.carillon.pem.Authorities.Usable;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a peer's whole chain (RFC 5280, section 6) without a network call: the JDK validates the
 * path, and gets only the currently usable {@link Authorities} as trust anchors. A resumed
 * handshake skips the trust manager, so servers also call {@link #verify} after each handshake.
 * Thread-safe.
 */
public final class ChainTrust extends X509ExtendedTrustManager {
    /**
     * A chain that was accepted.
     *
     * @param anchors the trusted certificates that it leads to
     * @param expiry the first expiry along the chain, or {@link Instant#MAX}
     */
    public record Verified(
            List<X509Certificate> chain, List<X509Certificate> anchors, Instant expiry) {}

    /** The usable CAs with their expiry during one second, the resolution of X.509 times. */
    private record Anchors(
            long second,
            Map<X509Certificate, Instant> usable,
            @Nullable X509ExtendedTrustManager pkix) {}

    private interface Validation {
        void run(X509ExtendedTrustManager pkix) throws CertificateException;
    }

    private final Authorities authorities;
    private volatile Anchors cached = new Anchors(Long.MIN_VALUE, Map.of(), null);

    public ChainTrust(Authorities authorities) {
        this.authorities = authorities;
    }

    /** Without revocation lists. */
    public ChainTrust(List<X509Certificate> authorities, boolean allowsExpiredCa) {
        this(new Authorities(authorities, RevocationLists.NONE, allowsExpiredCa));
    }

    public Authorities authorities() {
        return authorities;
    }

    /** Checks a client's chain as a full handshake would now. */
    public Verified verify(List<X509Certificate> chain) throws CertificateException {
        Instant now = Instant.now();
        Anchors current = anchors(now);
        check(
                chain,
                current,
                pkix -> pkix.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN"));
        List<X509Certificate> anchors = new ArrayList<>();
        List<Instant> ends = new ArrayList<>(List.of(Instant.MAX));
        // The JDK hides which path it took. Surplus certificates can only make the expiry earlier.
        for (X509Certificate each : chain) {
            Instant end = each.getNotAfter().toInstant();
            if (!end.isBefore(now.truncatedTo(ChronoUnit.MILLIS))) {
                ends.add(end);
            }
            anchorsOf(each)
                    .filter(current.usable()::containsKey)
                    .max(Comparator.comparing(current.usable()::get))
                    .ifPresent(anchors::add);
        }
        anchors.forEach(each -> ends.add(current.usable().getOrDefault(each, Instant.MAX)));
        return new Verified(chain, List.copyOf(anchors), Collections.min(ends));
    }

    /**
     * Checks an open connection after a reload, for revocations and removed CAs. An outdated CRL
     * rejects only new connections.
     */
    public Verified recheck(Verified before) throws CertificateException {
        requireNotRevoked(before.chain());
        return before.anchors().stream().allMatch(this::isStillTrusted)
                ? before
                : verify(before.chain());
    }

    private boolean isStillTrusted(X509Certificate anchor) {
        return authorities.named(anchor.getSubjectX500Principal()).stream()
                .filter(each -> each.getPublicKey().equals(anchor.getPublicKey()))
                .map(each -> authorities.status(each, Instant.now()))
                .anyMatch(
                        status ->
                                !(status instanceof Unusable bad)
                                        || bad.fault() == Fault.OUTDATED_CRL);
    }

    /** Its issuers in the CA file, and the file's own certificates for its key. */
    private Stream<X509Certificate> anchorsOf(X509Certificate certificate) {
        return Stream.concat(
                authorities.named(certificate.getSubjectX500Principal()).stream()
                        .filter(each -> each.getPublicKey().equals(certificate.getPublicKey())),
                authorities.issuersOf(certificate).stream());
    }

    private void check(List<X509Certificate> chain, Anchors anchors, Validation validation)
            throws CertificateException {
        requireNotRevoked(chain);
        try {
            if (chain.isEmpty() || anchors.pkix() == null) {
                throw new CertificateException("no certificate of a trusted CA was presented");
            }
            validation.run(anchors.pkix());
        } catch (CertificateException e) {
            throw chain.stream()
                    .flatMap(each -> explain(each).stream())
                    .findFirst()
                    .map(CertificateException::new)
                    .orElse(e);
        }
    }

    private void requireNotRevoked(List<X509Certificate> chain) throws CertificateException {
        for (X509Certificate each : chain) {
            if (authorities.lists().revokes(each)) {
                throw new CertificateException(
                        "the certificate of "
                                + each.getSubjectX500Principal().getName()
                                + " was revoked");
            }
        }
    }

    /** The JDK's messages name neither the certificate nor an anchor that was withheld. */
    private Optional<String> explain(X509Certificate certificate) {
        Instant now = Instant.now();
        List<Status> anchors =
                anchorsOf(certificate).map(each -> authorities.status(each, now)).toList();
        if (!anchors.isEmpty()
                && anchors.stream().noneMatch(Usable.class::isInstance)
                && anchors.getFirst() instanceof Unusable(Fault fault, String cause)) {
            return Optional.of(
                    fault == Fault.VALIDITY
                            ? cause + "; renew it in the CA file, or set tls.allowExpiredCa"
                            : cause);
        }
        return CertificateChain.invalidAt(certificate, now)
                .or(
                        () ->
                                authorities
                                        .lists()
                                        .outdated(
                                                certificate.getIssuerX500Principal(),
                                                now,
                                                RevocationLists.CLOCK_SKEW));
    }

    private Anchors anchors(Instant now) throws CertificateException {
        Anchors anchors = cached;
        if (anchors.second() != now.getEpochSecond()) {
            Map<X509Certificate, Instant> usable = new HashMap<>();
            for (X509Certificate each : authorities.all()) {
                if (authorities.status(each, now) instanceof Usable(Instant until)) {
                    usable.put(each, until);
                }
            }
            anchors =
                    new Anchors(
                            now.getEpochSecond(),
                            usable,
                            usable.equals(anchors.usable())
                                    ? anchors.pkix()
                                    : pkix(usable.keySet()));
            cached = anchors;
        }
        return anchors;
    }

    private @Nullable X509ExtendedTrustManager pkix(Set<X509Certificate> usable)
            throws CertificateException {
        if (usable.isEmpty()) {
            return null;
        }
        try {
            var parameters =
                    new PKIXBuilderParameters(
                            usable.stream()
                                    .map(each -> new TrustAnchor(each, null))
                                    .collect(Collectors.toSet()),
                            null);
            List<X509CRL> lists = authorities.lists().all();
            // Not a PKIXRevocationChecker: that one always downloads from distribution points.
            parameters.setRevocationEnabled(!lists.isEmpty());
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(lists)));
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(parameters));
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the CA certificates cannot be used", e);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.all().toArray(X509Certificate[]::new);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkClientTrusted(chain, authType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkServerTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(
                List.of(chain),
                anchors(Instant.now()),
                pkix -> pkix.checkServerTrusted(chain, authType, engine));
    }
}
