package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import io.carillon.api.v1.AccessChange;
import io.carillon.api.v1.AccessImpact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A validated change of one entry.
 *
 * @param keys what differs
 * @param after the new value, without secrets
 * @param impact as its dry run reported it
 * @param apply commits it; returns a remark for the operator, or an empty string
 * @param partial commits its restrictions in an earlier phase
 */
record PlannedChange(
        Phase phase,
        Collection<String> keys,
        JsonElement after,
        AccessImpact impact,
        List<String> warnings,
        Supplier<String> apply,
        Map<Phase, Runnable> partial) {
    static PlannedChange of(Phase phase, Runnable apply) {
        return remarking(
                phase,
                () -> {
                    apply.run();
                    return "";
                });
    }

    static PlannedChange remarking(Phase phase, Supplier<String> apply) {
        return new PlannedChange(
                phase,
                List.of(),
                JsonNull.INSTANCE,
                AccessImpact.getDefaultInstance(),
                List.of(),
                apply,
                Map.of());
    }

    /**
     * Writes {@code common} among the restrictions and {@code after} among the grants, skipping
     * what changes nothing.
     */
    static <T> PlannedChange staged(T before, T common, T after, Consumer<T> write) {
        if (common.equals(after)) {
            return of(Phase.RESTRICT, () -> write.accept(after));
        }
        PlannedChange grant = of(Phase.GRANT, () -> write.accept(after));
        return common.equals(before)
                ? grant
                : grant.precededBy(Phase.RESTRICT, () -> write.accept(common));
    }

    PlannedChange precededBy(Phase earlier, Runnable restrict) {
        return new PlannedChange(
                phase, keys, after, impact, warnings, apply, Map.of(earlier, restrict));
    }

    PlannedChange to(JsonElement value, Collection<String> changed) {
        return new PlannedChange(phase, changed, value, impact, warnings, apply, partial);
    }

    PlannedChange warning(List<String> texts) {
        return new PlannedChange(phase, keys, after, impact, texts, apply, partial);
    }

    PlannedChange with(AccessChange planned) {
        return new PlannedChange(
                phase, keys, after, planned.getImpact(), planned.getWarningsList(), apply, partial);
    }

    static String describe(AccessImpact found) {
        List<String> some =
                found.getLossesList().stream()
                        .map(AccessImpact.Loss::getClientId)
                        .distinct()
                        .limit(5)
                        .toList();
        List<String> parts = new ArrayList<>();
        if (found.getClients() > 0) {
            parts.add(
                    "connected clients that would lose access: " + found.getClients() + " " + some);
        }

        found.getTotalsList()
                .forEach(total -> parts.add(total.getDescription() + ": " + total.getCount()));
        if (found.getIncompleteNodesCount() > 0) {
            parts.add("not fully checked on " + String.join(", ", found.getIncompleteNodesList()));
        }
        return parts.isEmpty() ? "" : "- " + String.join("; ", parts);
    }
}
