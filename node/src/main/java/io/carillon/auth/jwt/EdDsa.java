package io.carillon.auth.jwt;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.SignedJWT;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** EdDSA with the JDK's provider; the JOSE library would need Tink. Source: RFC 8037. */
final class EdDsa {
    /** What precedes the raw key in its X.509 encoding. Source: RFC 8410, 4. */
    private static final Map<Curve, String> PREFIXES =
            Map.of(
                    Curve.Ed25519,
                    "302a300506032b6570032100",
                    Curve.Ed448,
                    "3043300506032b6571033a00");

    private static final int PREFIX_BYTES = 12;

    private EdDsa() {}

    /** Empty for a key that cannot verify signatures. */
    static Optional<Key> publicKey(OctetKeyPair key) {
        String prefix = PREFIXES.get(key.getCurve());
        if (prefix == null) {
            return Optional.empty();
        }
        HexFormat hex = HexFormat.of();
        byte[] encoded = hex.parseHex(prefix + hex.formatHex(key.getDecodedX()));
        try {
            return Optional.of(
                    KeyFactory.getInstance("EdDSA")
                            .generatePublic(new X509EncodedKeySpec(encoded)));
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    static OctetKeyPair jwk(EdECPublicKey key) {
        byte[] encoded = key.getEncoded();
        Base64URL raw = Base64URL.encode(Arrays.copyOfRange(encoded, PREFIX_BYTES, encoded.length));
        return new OctetKeyPair.Builder(Curve.parse(key.getParams().getName()), raw).build();
    }

    static boolean verifies(SignedJWT token, PublicKey key) throws GeneralSecurityException {
        if (token.getHeader().getCriticalParams() != null) {
            return false; // no extension is supported; RFC 7515, 4.1.11
        }
        Signature signature = Signature.getInstance(token.getHeader().getAlgorithm().getName());
        signature.initVerify(key);
        signature.update(token.getSigningInput());
        return signature.verify(token.getSignature().decode());
    }
}
