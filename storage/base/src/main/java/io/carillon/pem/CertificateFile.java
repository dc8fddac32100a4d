package io.carillon.pem;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads certificates. */
public final class CertificateFile {
    /** The usual label, and those of old versions and of {@code openssl x509 -trustout}. */
    static final Set<String> LABELS =
            Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE");

    private CertificateFile() {}

    /**
     * All certificates of a file, in its order.
     *
     * @throws PemException if it has none, or a damaged one
     */
    public static List<X509Certificate> read(Path path) throws PemException {
        List<X509Certificate> found = new ArrayList<>();
        List<PemFile.Block> blocks = PemFile.read(path).blocks();
        for (PemFile.Block block : blocks) {
            if (LABELS.contains(block.label())) {
                found.add(certificate(path, block.der()));
            }
        }
        if (found.isEmpty()) {
            throw new PemException(
                    path
                            + " contains no certificate but "
                            + blocks.getFirst().label()
                            + "; are the certificate and key files swapped?");
        }
        return List.copyOf(found);
    }

    static X509Certificate certificate(Path path, byte[] der) throws PemException {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException e) {
            throw new PemException(path + " contains a corrupt certificate: " + e.getMessage(), e);
        }
    }
}
