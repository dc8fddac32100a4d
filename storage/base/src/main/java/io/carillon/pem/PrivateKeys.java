package io.carillon.pem;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * Reads a private key in any of the usual PEM forms: PKCS #8 ({@code PRIVATE KEY}), PKCS #1 ({@code
 * RSA PRIVATE KEY}) and SEC 1 ({@code EC PRIVATE KEY}), each plain or encrypted.
 */
public final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");
    private static final String LABEL = "PRIVATE KEY";

    private PrivateKeys() {}

    /**
     * The first key of the file.
     *
     * @throws PemException if it has none, or one that can't be used
     */
    public static PrivateKey read(PemFile file, KeyPassword password) throws PemException {
        for (PemFile.Block block : file.blocks()) {
            if (block.label().endsWith(LABEL)) {
                return KeyDecryption.isNeeded(block)
                        ? encrypted(file.path(), block, password)
                        : plain(file.path(), block);
            }
        }
        throw new PemException(
                file.path()
                        + " contains no private key but "
                        + file.blocks().getFirst().label()
                        + "; are the certificate and key files swapped?");
    }

    private static PrivateKey plain(Path path, PemFile.Block block) throws PemException {
        try {
            return parse(block);
        } catch (GeneralSecurityException e) {
            throw new PemException(path + " holds " + e.getMessage(), e);
        }
    }

    private static PrivateKey encrypted(Path path, PemFile.Block block, KeyPassword password)
            throws PemException {
        String excess = KeyDecryption.excess(block);
        if (excess != null) {
            throw new PemException(
                    path
                            + " is too expensive to decrypt: "
                            + excess
                            + "; re-encrypt the key with `openssl pkcs8 -topk8 -in FILE -out NEW`");
        }
        if (password.text().isEmpty()) {
            throw new PemException(path + " is encrypted: set " + password.setting());
        }
        try {
            return parse(KeyDecryption.decrypt(block, password.text().get()));
        } catch (GeneralSecurityException e) {
            throw new PemException(
                    path
                            + " cannot be decrypted: is "
                            + password.setting()
                            + " right? ("
                            + e.getMessage()
                            + ")",
                    e);
        }
    }

    private static PrivateKey parse(PemFile.Block block) throws GeneralSecurityException {
        PKCS8EncodedKeySpec key = new PKCS8EncodedKeySpec(pkcs8(block));
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(key);
            } catch (GeneralSecurityException e) {
                // Not a key of this kind: the next one.
            }
        }
        throw new InvalidKeyException("no RSA, EC or Ed25519 key, or a corrupt one");
    }

    /** The key in the one form that Java reads. */
    private static byte[] pkcs8(PemFile.Block block) throws InvalidKeyException {
        try {
            return switch (block.label()) {
                case LABEL -> block.der();
                case "RSA PRIVATE KEY" ->
                        wrap(
                                new AlgorithmIdentifier(
                                        PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                                ASN1Sequence.getInstance(block.der()));
                case "EC PRIVATE KEY" -> {
                    ECPrivateKey key = ECPrivateKey.getInstance(block.der());
                    yield wrap(
                            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve(key)),
                            key);
                }
                default ->
                        throw new InvalidKeyException(
                                "a key type that TLS does not support: " + block.label());
            };
        } catch (IOException | RuntimeException e) { // the library's own for damaged input
            throw new InvalidKeyException("a corrupt key: " + e.getMessage(), e);
        }
    }

    private static ASN1Encodable curve(ECPrivateKey key) throws InvalidKeyException {
        ASN1Encodable curve = key.getParametersObject();
        if (curve == null) {
            throw new InvalidKeyException(
                    "an EC key that does not name its curve; convert it with"
                            + " `openssl pkcs8 -topk8 -nocrypt -in FILE -out NEW`");
        }
        return curve;
    }

    private static byte[] wrap(AlgorithmIdentifier kind, ASN1Encodable key) throws IOException {
        return new PrivateKeyInfo(kind, key).getEncoded();
    }
}
