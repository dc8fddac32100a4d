package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.api.v1.AccessImpact;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One kind of resource in a manifest: a mapping from names to definitions. */
interface Section {
    /**
     * A validated change.
     *
     * @param keys what differs
     * @param impact on connected clients, for a dry run; may be empty
     * @param apply commits it; returns a remark for the operator, or an empty string
     */
    record Change(Collection<String> keys, String impact, Supplier<String> apply) {
        Change(Collection<String> keys, Supplier<String> apply) {
            this(keys, "", apply);
        }

        Change with(AccessImpact found) {
            List<String> some =
                    found.getLossesList().stream()
                            .map(AccessImpact.Loss::getClientId)
                            .distinct()
                            .limit(5)
                            .toList();
            return found.getClients() == 0
                    ? this
                    : new Change(
                            keys,
                            "- connected clients that would lose access: "
                                    + found.getClients()
                                    + " "
                                    + some,
                            apply);
        }

        static Change of(Collection<String> keys, Runnable apply) {
            return new Change(
                    keys,
                    () -> {
                        apply.run();
                        return "";
                    });
        }
    }

    /** What the cluster has, without secrets and without what files define. */
    JsonObject export();

    /**
     * Validates a definition and changes nothing.
     *
     * @param current its exported form; null if it does not exist
     * @return empty if the cluster already matches
     */
    Optional<Change> put(String name, JsonElement wanted, @Nullable JsonElement current);

    /** Empty if it is not to be pruned. */
    Optional<Change> delete(String name);

    /** The top-level keys that differ. */
    static Set<String> difference(JsonObject wanted, @Nullable JsonElement current) {
        JsonObject before = current == null ? new JsonObject() : current.getAsJsonObject();
        Set<String> keys = new TreeSet<>(wanted.keySet());
        keys.addAll(before.keySet());
        keys.removeIf(key -> Objects.equals(wanted.get(key), before.get(key)));
        return keys;
    }
}
