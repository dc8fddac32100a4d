package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.api.v1.DeleteGroupRequest;
import io.carillon.api.v1.GroupServiceGrpc;
import io.carillon.api.v1.ListGroupsRequest;
import io.carillon.api.v1.PutGroupRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Groups with their ACL rules. */
record GroupSection(GroupServiceGrpc.GroupServiceBlockingStub stub) implements Section {
    private static final List<String> FIELDS = List.of("description", "disabled", "rules");

    @Override
    public JsonObject export() {
        JsonObject all = new JsonObject();
        var request = ListGroupsRequest.newBuilder().setPageSize(1_000);
        do {
            var page = stub.listGroups(request.build());
            page.getGroupsList().forEach(each -> all.add(each.getName(), Trees.of(each, FIELDS)));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }

    @Override
    public Optional<Change> put(String name, JsonElement wanted, @Nullable JsonElement current) {
        var request =
                Trees.read(wanted, FIELDS, PutGroupRequest.newBuilder()).setName(name).build();
        Set<String> keys = Section.difference(Trees.of(request, FIELDS), current);
        if (current != null && keys.isEmpty()) {
            return Optional.empty();
        }
        var planned = stub.putGroup(request.toBuilder().setDryRun(true).build());
        return planned.getChanged() || planned.getCreated()
                ? Optional.of(
                        Change.of(keys, () -> stub.putGroup(request)).with(planned.getImpact()))
                : Optional.empty();
    }

    @Override
    public Optional<Change> delete(String name) {
        var request = DeleteGroupRequest.newBuilder().setName(name).build();
        var planned = stub.deleteGroup(request.toBuilder().setDryRun(true).build());
        return Optional.of(
                Change.of(List.of(), () -> stub.deleteGroup(request)).with(planned.getImpact()));
    }
}
