package io.carillon.admin.inspect;

import com.google.protobuf.util.Timestamps;
import io.carillon.api.v1.ListEndpointsResponse;
import io.carillon.api.v1.Listener;
import io.carillon.api.v1.NodeCertificate;
import io.carillon.api.v1.NodeListener;
import io.carillon.config.listener.ListenerConfig;
import io.carillon.config.listener.ListenerType;
import io.carillon.pem.LoadedCertificates;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Describes this node's listeners and certificates.
 *
 * @param certificates by configuration section
 */
public record NodeEndpoints(
        String node,
        Map<String, ListenerConfig> configured,
        Supplier<List<Listener>> open,
        Supplier<Map<String, LoadedCertificates>> certificates) {
    private static final int AUTHORITIES_MAX = 20;

    ListEndpointsResponse list() {
        ListEndpointsResponse.Builder all = ListEndpointsResponse.newBuilder();
        open.get().forEach(listener -> all.addListeners(describe(listener)));
        certificates
                .get()
                .forEach(
                        (section, loaded) -> {
                            for (int i = 0; i < loaded.chain().size(); i++) {
                                all.addCertificates(
                                        describe(
                                                section,
                                                loaded.chain().get(i),
                                                i == 0
                                                        ? NodeCertificate.Use.IDENTITY
                                                        : NodeCertificate.Use.INTERMEDIATE));
                            }
                            loaded.authorities().stream()
                                    .sorted(Comparator.comparing(X509Certificate::getNotAfter))
                                    .limit(AUTHORITIES_MAX)
                                    .forEach(
                                            each ->
                                                    all.addCertificates(
                                                            describe(
                                                                    section,
                                                                    each,
                                                                    NodeCertificate.Use
                                                                            .TRUSTED_CA)));
                        });
        return all.build();
    }

    private NodeListener describe(Listener listener) {
        ListenerConfig config = Objects.requireNonNull(configured.get(listener.getName()));
        return NodeListener.newBuilder()
                .setNode(node)
                .setName(listener.getName())
                .setType(listener.getType())
                .setAddress(listener.getAddress())
                .setTls(config.tls().isPresent() || config.type() == ListenerType.MQTTSNS)
                .setClientAuth(
                        config.tls()
                                .map(
                                        tls ->
                                                switch (tls.clientAuth()) {
                                                    case NONE -> "none";
                                                    case OPTIONAL -> "optional";
                                                    case REQUIRED -> "required";
                                                })
                                .orElse(""))
                .setBehindProxy(config.proxy().isPresent())
                .build();
    }

    private NodeCertificate describe(
            String section, X509Certificate certificate, NodeCertificate.Use use) {
        return NodeCertificate.newBuilder()
                .setNode(node)
                .setSection(section)
                .setUse(use)
                .setSubject(certificate.getSubjectX500Principal().getName())
                .setIssuer(certificate.getIssuerX500Principal().getName())
                .addAllNames(alternativeNames(certificate))
                .setSerialNumber(certificate.getSerialNumber().toString(16))
                .setValidFrom(Timestamps.fromDate(certificate.getNotBefore()))
                .setValidUntil(Timestamps.fromDate(certificate.getNotAfter()))
                .build();
    }

    private static List<String> alternativeNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(each -> each.get(1) instanceof String)
                            .map(each -> String.valueOf(each.get(1)))
                            .toList();
        } catch (CertificateParsingException _) {
            return List.of(); // its expiry is still worth showing
        }
    }
}
