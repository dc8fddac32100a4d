package io.carillon.pem;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates that one TLS endpoint uses. Either list may be empty.
 *
 * @param chain its own certificate and the intermediates
 * @param authorities the CAs that it trusts
 */
public record LoadedCertificates(List<X509Certificate> chain, List<X509Certificate> authorities) {
    public static final LoadedCertificates NONE = new LoadedCertificates(List.of(), List.of());

    /** The earliest expiry in the chain. */
    public Optional<Instant> chainExpiry() {
        return chain.stream().map(LoadedCertificates::expiry).min(Instant::compareTo);
    }

    /** The earliest expiry of a CA, unless the file has a renewed one with the same subject. */
    public Optional<Instant> authorityExpiry() {
        Map<X500Principal, Instant> latest = new HashMap<>();
        for (X509Certificate each : authorities) {
            latest.merge(
                    each.getSubjectX500Principal(),
                    expiry(each),
                    BinaryOperator.maxBy(Instant::compareTo));
        }
        return latest.values().stream().min(Instant::compareTo);
    }

    private static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
