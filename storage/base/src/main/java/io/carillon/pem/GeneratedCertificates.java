package io.carillon.pem;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A new CA and a host certificate signed by it, with their P-256 keys, all in PEM. */
public record GeneratedCertificates(String ca, String caKey, String certificate, String key) {
    /** The longest that Apple's clients accept from a private CA. */
    private static final Duration VALIDITY = Duration.ofDays(825);

    /** Long, because the CA certificate ends up in firmware. */
    private static final Duration CA_VALIDITY = Duration.ofDays(7_305);

    /** Tolerates devices whose clock is set to local time. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Generates them for these DNS names or IP addresses. */
    public static GeneratedCertificates forHosts(List<String> hosts) {
        try {
            Issuer issuer =
                    new Issuer(
                            new X500Name(
                                    "CN=Carillon CA "
                                            + HexFormat.of().toHexDigits(RANDOM.nextInt())),
                            newKeys());
            KeyPair keys = newKeys();
            return new GeneratedCertificates(
                    issuer.selfSigned(), pem(issuer.keys()), issuer.issue(hosts, keys), pem(keys));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new IllegalStateException("this JVM cannot create P-256 certificates", e);
        }
    }

    private record Issuer(X500Name name, KeyPair keys) {
        String selfSigned()
                throws GeneralSecurityException, OperatorCreationException, IOException {
            return sign(
                    builder(name, keys, CA_VALIDITY)
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
        }

        String issue(List<String> hosts, KeyPair hostKeys)
                throws GeneralSecurityException, OperatorCreationException, IOException {
            GeneralName[] names =
                    hosts.stream()
                            .map(GeneratedCertificates::alternativeName)
                            .toArray(GeneralName[]::new);
            KeyPurposeId[] purposes = {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            };
            return sign(
                    builder(new X500Name("CN=Carillon broker"), hostKeys, VALIDITY)
                            .addExtension(
                                    Extension.basicConstraints, true, new BasicConstraints(false))
                            .addExtension(
                                    Extension.keyUsage,
                                    true,
                                    new KeyUsage(KeyUsage.digitalSignature))
                            .addExtension(
                                    Extension.extendedKeyUsage,
                                    false,
                                    new ExtendedKeyUsage(purposes))
                            .addExtension(
                                    Extension.subjectAlternativeName,
                                    false,
                                    new GeneralNames(names)));
        }

        private X509v3CertificateBuilder builder(
                X500Name subject, KeyPair subjectKeys, Duration validity)
                throws GeneralSecurityException, IOException {
            Instant from = Instant.now().minus(BACKDATING);
            // Strict verifiers, such as Python's, require the key identifiers.
            JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
            return new JcaX509v3CertificateBuilder(
                            name,
                            new BigInteger(127, RANDOM),
                            Date.from(from),
                            Date.from(from.plus(validity).minusSeconds(1)),
                            subject,
                            subjectKeys.getPublic())
                    .addExtension(
                            Extension.subjectKeyIdentifier,
                            false,
                            ids.createSubjectKeyIdentifier(subjectKeys.getPublic()))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            ids.createAuthorityKeyIdentifier(keys.getPublic()));
        }

        private String sign(X509v3CertificateBuilder builder)
                throws OperatorCreationException, IOException {
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
            return pem("CERTIFICATE", builder.build(signer).getEncoded());
        }
    }

    private static GeneralName alternativeName(String host) {
        return new GeneralName(
                IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static String pem(KeyPair keys) {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    private static String pem(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label);
    }

    @Override
    public String toString() {
        return certificate; // without the keys
    }
}
