package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.api.v1.CertificateConnections;
import io.carillon.api.v1.CertificateServiceGrpc;
import io.carillon.api.v1.ListRevokedCertificatesRequest;
import io.carillon.api.v1.RevokeCertificateRequest;
import io.carillon.api.v1.RevokedCertificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Revoked certificates and keys, by ID. An apply adds them, and never changes or lifts one. */
record RevokedCertificateSection(CertificateServiceGrpc.CertificateServiceBlockingStub stub)
        implements ManifestSection {
    private static final List<String> FIELDS = List.of("scope", "subject", "serial", "reason");

    @Override
    public JsonObject export() {
        JsonObject all = new JsonObject();
        var request = ListRevokedCertificatesRequest.newBuilder().setPageSize(1_000);
        do {
            var page = stub.listRevokedCertificates(request.build());
            page.getCertificatesList()
                    .forEach(each -> all.add(each.getId(), Trees.of(each, FIELDS)));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }

    @Override
    public Optional<PlannedChange> put(
            String name, JsonElement wanted, @Nullable JsonElement current) {
        if (!name.matches("[0-9a-f]{64}")) {
            throw Trees.invalid(
                    "use the ID that carillonctl cert revocations lists: 64 lowercase hex digits");
        }
        RevokedCertificate listed =
                Trees.read(wanted, FIELDS, RevokedCertificate.newBuilder()).setId(name).build();
        if (!List.of("certificate", "key", "serial").contains(listed.getScope())
                && current == null) {
            // Guards against a fingerprint, which looks like an ID and would revoke nothing.
            throw Trees.invalid(
                    "'scope' must be certificate, key or serial; revoke with carillonctl cert revoke, and copy the entry from an export");
        }
        return current == null
                ? Optional.of(
                        PlannedChange.remarking(Phase.REVOKE, () -> revoke(listed))
                                .to(Trees.of(listed, FIELDS), List.of()))
                : Optional.empty();
    }

    private String revoke(RevokedCertificate listed) {
        CertificateConnections closed =
                stub.revokeCertificate(
                                RevokeCertificateRequest.newBuilder()
                                        .setListed(listed)
                                        .setReason(listed.getReason())
                                        .build())
                        .getClosed();
        return closed.getCount() == 0
                ? ""
                : "- disconnected without their wills: "
                        + String.join(", ", closed.getClientIdsList());
    }

    @Override
    public boolean isPrunable(JsonElement definition) {
        return false;
    }

    @Override
    public Optional<PlannedChange> delete(String name, JsonElement current) {
        return Optional.empty();
    }
}
