package io.carillon.auth.certificate;

import io.carillon.auth.AuthResult;
import io.carillon.auth.EnhancedAuthenticator;
import io.carillon.auth.Login;
import io.carillon.loop.AnyThread;

/**
 * Wraps a method of enhanced authentication, and first checks the client ID against the
 * certificate.
 */
@AnyThread
public record CertifiedMethod(EnhancedAuthenticator proof, CertificateCheck certificates)
        implements EnhancedAuthenticator {
    @Override
    public String method() {
        return proof.method();
    }

    @Override
    public Exchange begin(Login login) {
        AuthResult.Refused refusal = certificates.refusal(login);
        return refusal == null ? proof.begin(login) : (_, answer) -> answer.accept(refusal);
    }
}
