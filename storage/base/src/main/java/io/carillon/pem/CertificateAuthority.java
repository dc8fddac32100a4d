package io.carillon.pem;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * A CA with its key. Each certificate is returned in PEM, followed by the intermediate CAs, and
 * expires no later than they do.
 */
public final class CertificateAuthority {
    /**
     * The longest that Apple's clients accept from a private CA is 825 days, of which one is
     * backdated.
     */
    public static final int SERVER_DAYS = 824;

    /** Long, because the CA certificate ends up in firmware. */
    private static final Duration CA_VALIDITY = Duration.ofDays(7_305);

    /** Tolerates devices whose clock is set to local time. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final int CERTIFICATE_SIGNING = 5;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final TlsIdentity identity;
    private final X509Certificate own;

    private CertificateAuthority(TlsIdentity identity) {
        this.identity = identity;
        own = identity.chain().getFirst();
    }

    static CertificateAuthority generate() throws GeneralSecurityException, IOException {
        X500Name name = commonName("Carillon CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        KeyPair keys = newKeys();
        Instant now = Instant.now();
        var builder =
                builder(name, name, keys.getPublic(), now, now.plus(CA_VALIDITY))
                        .addExtension(
                                Extension.authorityKeyIdentifier,
                                false,
                                new JcaX509ExtensionUtils()
                                        .createAuthorityKeyIdentifier(keys.getPublic()))
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertificateAuthority(
                new TlsIdentity(keys.getPrivate(), List.of(sign(builder, keys.getPrivate()))));
    }

    public static CertificateAuthority read(Path certificate, Path key, KeyPassword password)
            throws PemException {
        var ca = new CertificateAuthority(TlsIdentity.read(certificate, key, password));
        boolean[] usage = ca.own.getKeyUsage();
        if ((ca.own.getVersion() > 1 && ca.own.getBasicConstraints() < 0)
                || (usage != null && !usage[CERTIFICATE_SIGNING])) {
            throw new PemException(certificate + " is not a CA certificate");
        }
        for (X509Certificate each : ca.identity.chain()) {
            Optional<String> invalid = CertificateChain.invalidAt(each, Instant.now());
            if (invalid.isPresent()) {
                throw new PemException(certificate + ": " + invalid.get());
            }
        }
        return ca;
    }

    TlsIdentity identity() {
        return identity;
    }

    public Instant expiry() {
        return identity.chain().stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Whether this CA has issued it, to a device or server. */
    public boolean hasIssued(X509Certificate certificate) {
        return certificate.getBasicConstraints() < 0 && CertificateChain.signed(own, certificate);
    }

    /** Only for client authentication, so that no device can pose as the broker. */
    public String issueDevice(String name, PublicKey key, int days)
            throws GeneralSecurityException, IOException {
        return finish(
                leaf(commonName(name), key, days)
                        .addExtension(
                                Extension.extendedKeyUsage,
                                false,
                                new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)));
    }

    String issueServer(List<String> hosts, PublicKey key)
            throws GeneralSecurityException, IOException {
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return finish(
                leaf(commonName("Carillon broker"), key, SERVER_DAYS)
                        .addExtension(
                                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                        .addExtension(
                                Extension.subjectAlternativeName, false, alternativeNames(hosts)));
    }

    /** Keeps the subject, key and extensions. The hosts, if any, replace the alternative names. */
    public String renew(X509Certificate previous, List<String> hosts, int days)
            throws GeneralSecurityException, IOException {
        var old = new JcaX509CertificateHolder(previous);
        X509v3CertificateBuilder builder = leaf(old.getSubject(), previous.getPublicKey(), days);
        if (!hosts.isEmpty()) {
            builder.addExtension(Extension.subjectAlternativeName, false, alternativeNames(hosts));
        }
        if (old.hasExtensions()) {
            for (var id : old.getExtensions().getExtensionOIDs()) {
                if (id.equals(Extension.keyUsage)) {
                    builder.replaceExtension(old.getExtension(id));
                } else if (!builder.hasExtension(id)) {
                    builder.addExtension(old.getExtension(id));
                }
            }
        }
        return finish(builder);
    }

    private X509v3CertificateBuilder leaf(X500Name subject, PublicKey key, int days)
            throws GeneralSecurityException, IOException {
        var issuer = new JcaX509CertificateHolder(own);
        Instant now = Instant.now();
        Instant end =
                Collections.min(List.of(now.plus(Duration.ofDays(days)).minusSeconds(1), expiry()));
        X509v3CertificateBuilder builder =
                builder(issuer.getSubject(), subject, key, now, end)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        var issuerId = SubjectKeyIdentifier.fromExtensions(issuer.getExtensions());
        return issuerId == null
                ? builder
                : builder.addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(issuerId.getKeyIdentifier()));
    }

    /** Strict verifiers, such as Python's, require the key identifiers. */
    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, Instant end)
            throws GeneralSecurityException, IOException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(127, RANDOM),
                        Date.from(now.minus(BACKDATING)),
                        Date.from(end),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private String finish(X509v3CertificateBuilder builder) throws GeneralSecurityException {
        StringBuilder chain = new StringBuilder(PemFile.encode(sign(builder, identity.key())));
        for (X509Certificate each : identity.chain()) {
            if (!CertificateChain.isRoot(each)) {
                chain.append(PemFile.encode(each));
            }
        }
        return chain.toString();
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        String algorithm =
                key instanceof EdECPrivateKey edwards
                        ? edwards.getParams().getName()
                        : CertificateChain.algorithm(key);
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(new JcaContentSignerBuilder(algorithm).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(
                    "cannot sign with a key of type " + key.getAlgorithm(), e);
        }
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, new DERUTF8String(name)).build();
    }

    /**
     * Mbed TLS before 3.5 compares the host only with DNS names, so an IPv4 address is listed as
     * both.
     */
    private static GeneralNames alternativeNames(List<String> hosts) {
        return new GeneralNames(
                Stream.concat(
                                hosts.stream()
                                        .filter(host -> !IPAddress.isValidIPv6(host))
                                        .map(host -> new GeneralName(GeneralName.dNSName, host)),
                                hosts.stream()
                                        .filter(IPAddress::isValid)
                                        .map(host -> new GeneralName(GeneralName.iPAddress, host)))
                        .distinct()
                        .toArray(GeneralName[]::new));
    }

    /** A P-256 key pair. */
    public static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }
}
