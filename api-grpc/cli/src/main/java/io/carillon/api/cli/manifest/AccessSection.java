package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.carillon.api.acl.AclDefault;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.GetAccessSettingsRequest;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster-wide access settings. */
record AccessSection(AclServiceGrpc.AclServiceBlockingStub stub) implements ManifestSection {
    private static final List<String> FIELDS =
            List.of("denyAnonymous", "denyByDefault", "allowByDefault");

    @Override
    public JsonObject export() {
        var settings = stub.getAccessSettings(GetAccessSettingsRequest.getDefaultInstance());
        var fields =
                UpdateAccessSettingsRequest.newBuilder()
                        .setDenyAnonymous(settings.getDenyAnonymous())
                        .setDenyByDefault(settings.getDenyByDefault());
        // Omitted unless it is set, since older releases reject the key.
        return Trees.of(settings.getAllowByDefault() ? fields.setAllowByDefault(true) : fields);
    }

    /** Fails the plan if the section is ambiguous, or the file's allow rules lack a default. */
    static void checkDefault(@Nullable JsonElement section, Plan plan) {
        long chosen =
                Stream.of("denyByDefault", "allowByDefault")
                        .filter(key -> isSet(section, key))
                        .count();
        if (chosen > 1) {
            plan.fail("access", "set either denyByDefault or allowByDefault");
        } else if (chosen == 0) {
            plan.entryNeedingDefault().ifPresent(entry -> plan.fail(entry, AclDefault.NOT_CHOSEN));
        }
    }

    static boolean isSet(@Nullable JsonElement section, String key) {
        return section instanceof JsonObject settings
                && settings.get(key) instanceof JsonPrimitive value
                && value.getAsString().equalsIgnoreCase("true");
    }

    @Override
    public Optional<PlannedChange> put(
            String name, JsonElement wanted, @Nullable JsonElement current) {
        var request =
                Trees.read(
                                Trees.entry(name, wanted),
                                FIELDS,
                                UpdateAccessSettingsRequest.newBuilder())
                        .build();
        if (Objects.equals(Trees.of(request).get(name), current)) {
            return Optional.empty();
        }
        var planned = stub.updateAccessSettings(request.toBuilder().setDryRun(true).build());
        if (current == null && !planned.getChanged()) {
            return Optional.empty();
        }
        return Optional.of(
                PlannedChange.of(phase(request), () -> stub.updateAccessSettings(request))
                        .to(Trees.of(request).get(name), List.of())
                        .with(planned));
    }

    private Phase phase(UpdateAccessSettingsRequest request) {
        if (request.getDenyByDefault()
                || (request.getAllowByDefault() && !isSet(export(), "denyByDefault"))) {
            return Phase.CHOOSE_DEFAULT;
        }
        return request.getDenyAnonymous() ? Phase.RESTRICT : Phase.GRANT;
    }

    @Override
    public boolean isPrunable(JsonElement definition) {
        return false;
    }

    /** Never prunes, because omitting a setting from the manifest must not allow more access. */
    @Override
    public Optional<PlannedChange> delete(String name, JsonElement current) {
        return Optional.empty();
    }
}
