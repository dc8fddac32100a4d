package io.carillon.pem;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** The CRLs of one file; empty if revocation is not checked. */
public record RevocationLists(List<X509CRL> all) {
    public static final RevocationLists NONE = new RevocationLists(List.of());

    /** What the JDK tolerates for the certificates that a peer sends. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(15);

    public static RevocationLists read(Path path) throws PemException {
        List<X509CRL> found = new ArrayList<>();
        for (PemFile.Block block : PemFile.read(path).blocks()) {
            if (block.label().equals("X509 CRL")) {
                try {
                    found.add(
                            (X509CRL)
                                    CertificateFactory.getInstance("X.509")
                                            .generateCRL(new ByteArrayInputStream(block.der())));
                } catch (GeneralSecurityException e) {
                    throw new PemException(
                            path + " contains a corrupt revocation list: " + e.getMessage(), e);
                }
            }
        }
        if (found.isEmpty()) {
            throw new PemException(
                    path + " contains no revocation list (-----BEGIN X509 CRL-----)");
        }
        return new RevocationLists(List.copyOf(found));
    }

    boolean revokes(X509Certificate certificate) {
        return all.stream().anyMatch(list -> list.isRevoked(certificate));
    }

    /** Whether the CA has signed one of the lists. */
    public boolean covers(X509Certificate ca) {
        return of(ca.getSubjectX500Principal()).anyMatch(list -> signed(ca, list));
    }

    /** Why none of the issuer's lists is current; empty if one is, or if it has none. */
    public Optional<String> outdated(X500Principal issuer, Instant now, Duration grace) {
        String cause = null;
        for (X509CRL list : of(issuer).toList()) {
            if (list.getNextUpdate() == null) {
                cause = "has no next update";
            } else if (list.getNextUpdate().toInstant().plus(grace).isBefore(now)) {
                cause = "expired at " + list.getNextUpdate().toInstant();
            } else if (list.getThisUpdate().toInstant().minus(CLOCK_SKEW).isAfter(now)) {
                cause = "is not valid before " + list.getThisUpdate().toInstant();
            } else {
                return Optional.empty();
            }
        }
        return Optional.ofNullable(cause)
                .map(text -> "the revocation list of " + issuer + " " + text);
    }

    private Stream<X509CRL> of(X500Principal issuer) {
        return all.stream().filter(list -> list.getIssuerX500Principal().equals(issuer));
    }

    private static boolean signed(X509Certificate ca, X509CRL list) {
        try {
            list.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }
}
