package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.api.v1.ListUsersRequest;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.UserServiceGrpc;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stored users with their ACL rules. A definition without credentials keeps the stored ones. */
record UserSection(UserServiceGrpc.UserServiceBlockingStub stub, boolean withHashes)
        implements Section {
    private static final List<String> FIELDS =
            List.of(
                    "description",
                    "disabled",
                    "groups",
                    "rules",
                    "password",
                    "passwordHashes",
                    "scram");

    @Override
    public JsonObject export() {
        JsonObject all = new JsonObject();
        var request =
                ListUsersRequest.newBuilder()
                        .setPageSize(1_000)
                        .setStoredOnly(true)
                        .setWithHashes(withHashes);
        do {
            var page = stub.listUsers(request.build());
            page.getUsersList().forEach(each -> all.add(each.getName(), Trees.of(each, FIELDS)));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }

    @Override
    public Optional<Change> put(String name, JsonElement wanted, @Nullable JsonElement current) {
        var request = Trees.read(wanted, FIELDS, PutUserRequest.newBuilder()).setName(name).build();
        Set<String> keys = Section.difference(Trees.of(request, FIELDS), current);
        if (current != null && keys.isEmpty()) {
            return Optional.empty();
        }
        var planned = stub.putUser(request.toBuilder().setDryRun(true).build());
        return planned.getChanged() || planned.getCreated()
                ? Optional.of(
                        Change.of(keys, () -> stub.putUser(request)).with(planned.getImpact()))
                : Optional.empty();
    }

    @Override
    public Optional<Change> delete(String name) {
        return Optional.of(
                Change.of(
                        List.of(),
                        () ->
                                stub.removeUser(
                                        RemoveUserRequest.newBuilder().setName(name).build())));
    }
}
