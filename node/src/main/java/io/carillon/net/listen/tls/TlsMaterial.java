package io.carillon.net.listen.tls;

import io.carillon.config.listener.TlsConfig;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.KeyPassword;
import io.carillon.pem.PemException;
import io.carillon.pem.PemFile;
import io.carillon.pem.TlsIdentity;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/**
 * A listener's certificate and key, and the authorities that it trusts: read from files and
 * checked.
 *
 * @param server its key and certificates
 * @param clientCas the authorities of client certificates; empty if none are asked for
 * @param revoked their revocation lists; empty if they are not looked at
 */
public record TlsMaterial(
        TlsIdentity server, List<X509Certificate> clientCas, List<X509CRL> revoked) {

    /**
     * Reads the files.
     *
     * @throws TlsException if one cannot be read or the key is not that of the certificate
     */
    static TlsMaterial read(TlsConfig files) throws TlsException {
        Optional<Path> clientCa = files.clientCa();
        Optional<Path> clientCrl = files.clientCrl();
        try {
            TlsIdentity server =
                    TlsIdentity.read(
                            files.certificate(),
                            files.privateKey(),
                            new KeyPassword(
                                    files.privateKeyPassword(),
                                    "tls.privateKeyPassword of the listener"));
            return new TlsMaterial(
                    server,
                    clientCa.isPresent() ? CertificateFile.read(clientCa.get()) : List.of(),
                    clientCrl.isPresent() ? revocationLists(clientCrl.get()) : List.of());
        } catch (PemException e) {
            throw new TlsException(e.getMessage(), e);
        }
    }

    /** What whoever runs the broker should know: a certificate that is not valid now. */
    List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>();
        for (X509Certificate each : server.chain()) {
            warnUnlessValid("the certificate of ", each, now, warnings);
        }
        for (X509Certificate each : clientCas) {
            warnUnlessValid("the client CA ", each, now, warnings);
        }
        for (X509CRL each : revoked) {
            Date next = each.getNextUpdate();
            if (next != null && next.toInstant().isBefore(now)) {
                warnings.add(
                        "the revocation list of "
                                + each.getIssuerX500Principal()
                                + " expired at "
                                + next.toInstant()
                                + "; clients of that CA are rejected until it is replaced");
            }
        }
        return warnings;
    }

    /** When the server's certificate ends. */
    Instant expiry() {
        return server.chain().getFirst().getNotAfter().toInstant();
    }

    private static void warnUnlessValid(
            String what, X509Certificate certificate, Instant now, List<String> warnings) {
        String subject = what + certificate.getSubjectX500Principal();
        if (certificate.getNotAfter().toInstant().isBefore(now)) {
            warnings.add(
                    subject
                            + " expired at "
                            + certificate.getNotAfter().toInstant()
                            + "; clients that check it will not connect. Renew it");
        } else if (certificate.getNotBefore().toInstant().isAfter(now)) {
            warnings.add(
                    subject
                            + " is not valid before "
                            + certificate.getNotBefore().toInstant()
                            + "; check this machine's clock");
        }
    }

    private static List<X509CRL> revocationLists(Path path) throws PemException, TlsException {
        List<X509CRL> found = new ArrayList<>();
        for (PemFile.Block block : PemFile.read(path).blocks()) {
            if (block.label().equals("X509 CRL")) {
                try {
                    found.add(
                            (X509CRL)
                                    CertificateFactory.getInstance("X.509")
                                            .generateCRL(new ByteArrayInputStream(block.der())));
                } catch (GeneralSecurityException e) {
                    throw new TlsException(
                            path + " contains a corrupt revocation list: " + e.getMessage(), e);
                }
            }
        }
        if (found.isEmpty()) {
            throw new TlsException(
                    path + " contains no revocation list (-----BEGIN X509 CRL-----)");
        }
        return List.copyOf(found);
    }
}
