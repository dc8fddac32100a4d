package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.api.v1.ListRevocationsRequest;
import io.carillon.api.v1.RevocationServiceGrpc;
import io.carillon.api.v1.RevokeUserRequest;
import io.carillon.api.v1.RevokeUserResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Revoked users, by name. An apply adds revocations, and never changes or lifts one. */
record RevocationSection(RevocationServiceGrpc.RevocationServiceBlockingStub stub)
        implements ManifestSection {
    private static final List<String> FIELDS = List.of("reason");

    @Override
    public JsonObject export() {
        JsonObject all = new JsonObject();
        var request = ListRevocationsRequest.newBuilder().setPageSize(1_000);
        do {
            var page = stub.listRevocations(request.build());
            page.getRevocationsList()
                    .forEach(each -> all.add(each.getName(), Trees.of(each, FIELDS)));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }

    @Override
    public Optional<PlannedChange> put(
            String name, JsonElement wanted, @Nullable JsonElement current) {
        RevokeUserRequest request =
                Trees.read(wanted, FIELDS, RevokeUserRequest.newBuilder()).setName(name).build();
        if (current != null) {
            return Optional.empty();
        }
        RevokeUserResponse planned = stub.revokeUser(request.toBuilder().setDryRun(true).build());
        return Optional.of(
                PlannedChange.of(Phase.REVOKE, () -> stub.revokeUser(request))
                        .to(Trees.of(request, FIELDS), List.of())
                        .warning(warnings(planned)));
    }

    private static List<String> warnings(RevokeUserResponse planned) {
        List<String> warnings = new ArrayList<>();
        if (planned.getConnections() > 0) {
            warnings.add("disconnects " + String.join(", ", planned.getClientIdsList()));
        }
        if (planned.getWillTopicsCount() > 0) {
            warnings.add(
                    "drops the wills for these topics, which keep their last value: "
                            + String.join(", ", planned.getWillTopicsList()));
        }
        if (planned.getTokensCount() > 0) {
            warnings.add(
                    "invalidates the API tokens " + String.join(", ", planned.getTokensList()));
        }
        return warnings;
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
