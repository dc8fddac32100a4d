package io.carillon.testing;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A CA whose certificates and revocation lists have the dates that a test chooses. */
public record TestCa(X509Bundle bundle) {
    public static final Instant PAST = Instant.now().minus(Duration.ofHours(1));
    public static final Instant FUTURE = Instant.now().plus(Duration.ofDays(90));
    private static final Instant START = PAST.minus(Duration.ofDays(1));

    public static CertificateBuilder request(String name, Instant end) {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .notBefore(START)
                .notAfter(end);
    }

    public static TestCa root(String name, Instant end) throws Exception {
        return new TestCa(request(name, end).setIsCertificateAuthority(true).buildSelfSigned());
    }

    public TestCa intermediate(String name, Instant end) throws Exception {
        return new TestCa(request(name, end).setIsCertificateAuthority(true).buildIssuedBy(bundle));
    }

    public X509Bundle issue(String name, Instant end) throws Exception {
        return request(name, end).buildIssuedBy(bundle);
    }

    /** A new certificate for this root's name and key. */
    public X509Certificate renewed() throws Exception {
        X500Principal name = certificate().getSubjectX500Principal();
        return new JcaX509CertificateConverter()
                .getCertificate(
                        new JcaX509v3CertificateBuilder(
                                        name,
                                        BigInteger.TWO,
                                        Date.from(START),
                                        Date.from(FUTURE),
                                        name,
                                        certificate().getPublicKey())
                                .addExtension(
                                        Extension.basicConstraints,
                                        true,
                                        new BasicConstraints(true))
                                .build(signer()));
    }

    public X509Certificate certificate() {
        return bundle.getCertificate();
    }

    public X509CRL crl(Instant nextUpdate, X509Bundle... revoked) throws Exception {
        var list = new JcaX509v2CRLBuilder(certificate(), Date.from(START));
        for (X509Bundle each : revoked) {
            list.addCRLEntry(each.getCertificate().getSerialNumber(), Date.from(START), 0);
        }
        return new JcaX509CRLConverter()
                .getCRL(list.setNextUpdate(Date.from(nextUpdate)).build(signer()));
    }

    /** Writes certificates or revocation lists as PEM. */
    public static Path write(Path file, Collection<?> content) throws IOException {
        try (var pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            for (Object each : content) {
                pem.writeObject(each);
            }
        }
        return file;
    }

    private ContentSigner signer() throws Exception {
        return new JcaContentSignerBuilder("SHA256withECDSA")
                .build(bundle.getKeyPair().getPrivate());
    }
}
