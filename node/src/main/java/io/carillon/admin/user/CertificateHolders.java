package io.carillon.admin.user;

import io.carillon.api.between.FindCertificateConnections;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.CertificateChange;
import io.carillon.api.v1.CertificateConnections;
import io.carillon.auth.stored.StoredCertificates;
import io.carillon.net.ConnectionAdmin;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the connections that use a certificate, for the report of its revocation. Blocks. */
record CertificateHolders(NodeFanOut nodes, ConnectionAdmin connections) {
    private static final int NAMES_MAX = 20;

    /**
     * A change with the connections of all nodes, and a warning for each node that did not answer.
     */
    CertificateChange find(FindCertificateConnections.Builder request) {
        NodeFanOut.Responses responses = nodes.ask(request.build());
        List<CertificateConnections> parts =
                responses.answers().values().stream()
                        .map(NodeAnswer::getCertificateConnections)
                        .toList();
        CertificateChange.Builder change = CertificateChange.newBuilder();
        change.getClosedBuilder()
                .setCount(parts.stream().mapToInt(CertificateConnections::getCount).sum())
                .addAllClientIds(
                        first(parts.stream().flatMap(part -> part.getClientIdsList().stream())));
        responses
                .refusals()
                .keySet()
                .forEach(
                        node ->
                                change.addWarnings(
                                        "the connections of node " + node + " are not counted"));
        return change.build();
    }

    CertificateConnections findHere(FindCertificateConnections request) {
        List<String> clients = new ArrayList<>();
        connections.forEach(
                client -> {
                    X509Certificate certificate = client.certificate();
                    if (certificate != null
                            && StoredCertificates.revocationIds(certificate)
                                    .contains(request.getId())
                            && !(request.hasExceptSubject()
                                    && request.getExceptSubject()
                                            .equals(
                                                    certificate
                                                            .getSubjectX500Principal()
                                                            .getName()))) {
                        clients.add(client.clientId());
                    }
                });
        return CertificateConnections.newBuilder()
                .setCount(clients.size())
                .addAllClientIds(first(clients.stream()))
                .build();
    }

    private static List<String> first(Stream<String> clients) {
        return clients.sorted().limit(NAMES_MAX).toList();
    }
}
