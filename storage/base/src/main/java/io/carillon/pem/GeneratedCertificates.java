package io.carillon.pem;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;

/** A new CA and a host certificate signed by it, with their P-256 keys, all in PEM. */
public record GeneratedCertificates(String ca, String caKey, String certificate, String key) {
    /** Generates them for these DNS names or IP addresses. */
    public static GeneratedCertificates forHosts(List<String> hosts) {
        try {
            CertificateAuthority ca = CertificateAuthority.generate();
            KeyPair keys = CertificateAuthority.newKeys();
            return new GeneratedCertificates(
                    PemFile.encode(ca.identity().chain().getFirst()),
                    PemFile.encode(ca.identity().key()),
                    ca.issueServer(hosts, keys.getPublic()),
                    PemFile.encode(keys.getPrivate()));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JVM cannot create P-256 certificates", e);
        }
    }

    @Override
    public String toString() {
        return certificate; // without the keys
    }
}
