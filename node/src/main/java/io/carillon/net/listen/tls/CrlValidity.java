package io.carillon.net.listen.tls;

import java.security.cert.X509CRL;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * When a listener's revocation lists must be replaced.
 *
 * @param renewal relative to a list's lifetime, which can be hours or years
 * @param expiry from then on, the clients of its CA are rejected
 */
public record CrlValidity(Instant renewal, Instant expiry) {
    private static final Duration NOTICE_MAX = Duration.ofDays(14);

    /** The earliest times among the longest-valid list of each CA. */
    public static Optional<CrlValidity> of(List<X509CRL> lists) {
        Map<X500Principal, CrlValidity> latest = new HashMap<>();
        for (X509CRL list : lists) {
            if (list.getNextUpdate() != null) {
                Instant expiry = list.getNextUpdate().toInstant();
                Duration lifetime = Duration.between(list.getThisUpdate().toInstant(), expiry);
                Duration notice = Collections.min(List.of(lifetime.dividedBy(10), NOTICE_MAX));
                latest.merge(
                        list.getIssuerX500Principal(),
                        new CrlValidity(expiry.minus(notice), expiry),
                        (one, other) -> one.expiry.isAfter(other.expiry) ? one : other);
            }
        }
        return latest.values().stream().reduce(CrlValidity::earliest);
    }

    private CrlValidity earliest(CrlValidity other) {
        return new CrlValidity(
                Collections.min(List.of(renewal, other.renewal)),
                Collections.min(List.of(expiry, other.expiry)));
    }
}
