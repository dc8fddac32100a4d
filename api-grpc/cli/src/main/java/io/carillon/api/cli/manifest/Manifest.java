package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.BanServiceGrpc;
import io.carillon.api.v1.GroupServiceGrpc;
import io.carillon.api.v1.TokenServiceGrpc;
import io.carillon.api.v1.UserServiceGrpc;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exports the managed state of a cluster, and plans the changes that make it match a file. */
public final class Manifest {
    private static final String VERSION = "apiVersion";
    private static final JsonPrimitive V1 = new JsonPrimitive("carillon/v1");
    private static final int ERRORS_MAX = 20;

    /**
     * One planned change.
     *
     * @param action create, update or delete
     * @param apply commits it; returns a remark for the operator, or an empty string
     */
    public record Step(
            String action,
            String section,
            String name,
            Collection<String> keys,
            String impact,
            Supplier<String> apply) {}

    /** In dependency order; deletions run in reverse. */
    private final SequencedMap<String, Section> sections = new LinkedHashMap<>();

    public Manifest(Channel channel, boolean issueTokens, boolean withHashes) {
        sections.put("groups", new GroupSection(GroupServiceGrpc.newBlockingStub(channel)));
        sections.put(
                "users", new UserSection(UserServiceGrpc.newBlockingStub(channel), withHashes));
        sections.put("acl", new AclSection(AclServiceGrpc.newBlockingStub(channel)));
        sections.put("access", new AccessSection(AclServiceGrpc.newBlockingStub(channel)));
        sections.put("bans", new BanSection(BanServiceGrpc.newBlockingStub(channel)));
        sections.put(
                "tokens", new TokenSection(TokenServiceGrpc.newBlockingStub(channel), issueTokens));
        sections.put("sinks", new ConnectorSection(ConnectorCalls.sinks(channel)));
        sections.put("bridges", new ConnectorSection(ConnectorCalls.bridges(channel)));
        sections.put("workQueues", new ConnectorSection(ConnectorCalls.workQueues(channel)));
    }

    /** The given sections, or all if none is given. */
    public JsonObject export(List<String> only) {
        only.forEach(this::requireSection);
        JsonObject manifest = new JsonObject();
        manifest.add(VERSION, V1);
        sections.forEach(
                (key, section) -> {
                    if (only.isEmpty() || only.contains(key)) {
                        manifest.add(key, section.export());
                    }
                });
        return manifest;
    }

    /**
     * Validates the whole manifest and changes nothing.
     *
     * @param prune whether to delete what the manifest's sections omit
     */
    public List<Step> plan(JsonObject manifest, boolean prune) {
        if (manifest.has(VERSION) && !V1.equals(manifest.get(VERSION))) {
            throw Trees.invalid(
                    VERSION + " must be " + V1 + "; use the carillonctl that wrote the file");
        }
        manifest.keySet().stream()
                .filter(key -> !key.equals(VERSION))
                .forEach(this::requireSection);
        Planner planner = new Planner();
        sections.forEach(
                (key, section) -> {
                    if (manifest.has(key)) {
                        planner.add(key, section, manifest.get(key), prune);
                    }
                });
        return planner.steps();
    }

    private void requireSection(String key) {
        if (!sections.containsKey(key)) {
            throw Trees.invalid(
                    "unknown section '"
                            + Cell.printable(key)
                            + "'; use "
                            + String.join(", ", sections.keySet()));
        }
    }

    private static final class Planner {
        private final List<Step> puts = new ArrayList<>();
        private final List<Step> deletions = new ArrayList<>();
        private final List<String> errors = new ArrayList<>();

        void add(String key, Section section, JsonElement tree, boolean prune) {
            if (!(tree instanceof JsonObject wanted)) {
                errors.add(key + ": expected a mapping by name; write {} for none");
                return;
            }
            JsonObject current = section.export();
            for (String name : wanted.keySet()) {
                String action = current.has(name) ? "update" : "create";
                validate(key, name, () -> section.put(name, wanted.get(name), current.get(name)))
                        .ifPresent(
                                change ->
                                        puts.add(
                                                new Step(
                                                        action,
                                                        key,
                                                        name,
                                                        change.keys(),
                                                        change.impact(),
                                                        change.apply())));
            }
            for (String name : current.keySet()) {
                if (prune && !wanted.has(name)) {
                    validate(key, name, () -> section.delete(name))
                            .ifPresent(
                                    change ->
                                            deletions.add(
                                                    new Step(
                                                            "delete",
                                                            key,
                                                            name,
                                                            change.keys(),
                                                            change.impact(),
                                                            change.apply())));
                }
            }
        }

        private Optional<Section.Change> validate(
                String key, String name, Supplier<Optional<Section.Change>> plan) {
            try {
                return errors.size() < ERRORS_MAX ? plan.get() : Optional.empty();
            } catch (Problem e) {
                errors.add(key + "." + name + ": " + e.getMessage());
            } catch (StatusRuntimeException e) {
                switch (e.getStatus().getCode()) {
                    case INVALID_ARGUMENT, FAILED_PRECONDITION ->
                            errors.add(key + "." + name + ": " + e.getStatus().getDescription());
                    default -> throw e;
                }
            }
            return Optional.empty();
        }

        List<Step> steps() {
            if (!errors.isEmpty()) {
                throw Trees.invalid(
                        errors.stream()
                                .map(Cell::printable)
                                .collect(
                                        Collectors.joining(
                                                "\n  ",
                                                "the file cannot be applied; nothing was changed:\n  ",
                                                "")));
            }
            return Stream.concat(puts.stream(), deletions.reversed().stream()).toList();
        }
    }
}
