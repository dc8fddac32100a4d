package io.carillon.api.problem;

import io.carillon.api.between.NodeDescription;
import io.carillon.api.between.PresentedCertificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** Finds certificates that were renewed on some nodes but not on others. */
public final class Renewals {
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final long DAY_SECONDS = 86_400;

    private Renewals() {}

    public static PresentedCertificate describe(X509Certificate certificate) {
        return PresentedCertificate.newBuilder()
                .setKeyHash(Arrays.hashCode(certificate.getPublicKey().getEncoded()))
                .setNamesHash(
                        31 * certificate.getSubjectX500Principal().getName().hashCode()
                                + Arrays.hashCode(certificate.getExtensionValue(ALTERNATIVE_NAMES)))
                .setValidFromSeconds(certificate.getNotBefore().toInstant().getEpochSecond())
                .setValidUntilSeconds(certificate.getNotAfter().toInstant().getEpochSecond())
                .build();
    }

    /** A sentence for each of the node's certificates that another node has a successor of. */
    static List<String> missed(NodeDescription node, List<NodeDescription> all, Instant now) {
        List<String> missed = new ArrayList<>();
        for (var entry : new TreeMap<>(node.getCertificatesMap()).entrySet()) {
            String section = entry.getKey();
            PresentedCertificate own = entry.getValue();
            List<String> renewed =
                    all.stream()
                            .filter(
                                    other ->
                                            succeeds(
                                                    other.getCertificatesOrDefault(section, own),
                                                    own,
                                                    now))
                            .map(other -> other.getNode().getName())
                            .toList();
            if (!renewed.isEmpty()) {
                missed.add(
                        "%s of %s is valid until %s; renewed on %s"
                                .formatted(
                                        section,
                                        node.getNode().getName(),
                                        Instant.ofEpochSecond(own.getValidUntilSeconds()),
                                        String.join(", ", renewed)));
            }
        }
        return missed;
    }

    /**
     * Nodes may each have their own certificate, issued whenever they were set up. Those count only
     * in their last sixth, by which automatic renewal is overdue.
     */
    private static boolean succeeds(
            PresentedCertificate other, PresentedCertificate own, Instant now) {
        long from = own.getValidFromSeconds();
        long until = own.getValidUntilSeconds();
        boolean expiresLater = other.getValidUntilSeconds() > until;
        if (other.getKeyHash() == own.getKeyHash()) {
            return other.getValidFromSeconds() > from
                    || (other.getValidFromSeconds() == from && expiresLater);
        }
        long lifetime = until - from;
        boolean overdue = until - now.getEpochSecond() < lifetime / 6;
        boolean sameNames = other.getNamesHash() == own.getNamesHash();
        // Certificates from one setup differ by minutes.
        return other.getValidUntilSeconds() - until > Math.min(lifetime / 6, DAY_SECONDS)
                && (sameNames || overdue);
    }
}
