package io.carillon.pem;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;

/** Reads a certificate signing request (CSR). Source: RFC 2986. */
public final class SigningRequest {
    private static final int RSA_BITS_MIN = 2_048;

    private SigningRequest() {}

    /** Only the key is used: a device must not choose its own name or extensions. */
    public static PublicKey publicKey(Path file) throws PemException {
        PemFile.Block block =
                PemFile.read(file).blocks().stream()
                        .filter(each -> each.label().endsWith("CERTIFICATE REQUEST"))
                        .findFirst()
                        .orElseThrow(
                                () -> new PemException(file + " contains no CERTIFICATE REQUEST"));
        try {
            var request = new JcaPKCS10CertificationRequest(block.der());
            PublicKey key = request.getPublicKey();
            if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < RSA_BITS_MIN) {
                throw new GeneralSecurityException("its RSA key has fewer than 2048 bits");
            }
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new GeneralSecurityException("its signature is wrong");
            }
            return key;
        } catch (IOException
                | GeneralSecurityException
                | OperatorCreationException
                | PKCSException
                | RuntimeException e) {
            throw new PemException(file + " is not a usable CSR: " + e.getMessage(), e);
        }
    }
}
