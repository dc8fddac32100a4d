package io.carillon.api.cli.manifest;

import com.google.gson.JsonElement;
import io.carillon.api.acl.AclDefault;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.v1.AccessImpact;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

public final class Plan {
    private static final int ERRORS_MAX = 20;
    private static final int WARNINGS_MAX = 1_000;
    private static final int LOSSES_MAX = 1_000;

    /** Commits and reports some of the changes. */
    interface Task {
        void run(boolean dryRun, Consumer<Step> report);
    }

    private record Named(String name, Task task) {}

    private final Map<Phase, List<Named>> tasks = new EnumMap<>(Phase.class);
    private final List<String> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private long changes;
    private long deletions;
    private long labels;
    private String position = "";
    private @Nullable String needsDefault;
    private boolean storesPasswords;
    private final Set<AccessImpact.Loss> losses = new LinkedHashSet<>();
    private long mostClients;

    public long changes() {
        return changes;
    }

    public long deletions() {
        return deletions;
    }

    /** The number of entries that get the owner label. */
    public long labels() {
        return labels;
    }

    public List<String> warnings() {
        return warnings;
    }

    /** What connected clients lose by the single changes, each compared with the present state. */
    public AccessImpact losses() {
        long named = losses.stream().map(AccessImpact.Loss::getClientId).distinct().count();
        return AccessImpact.newBuilder()
                .addAllLosses(losses)
                .setClients(Math.max(named, mostClients))
                .build();
    }

    void addLosses(AccessImpact impact) {
        mostClients = Math.max(mostClients, impact.getClients());
        impact.getLossesList().stream().limit(LOSSES_MAX - losses.size()).forEach(losses::add);
    }

    public boolean storesPasswords() {
        return storesPasswords;
    }

    void countPassword() {
        storesPasswords = true;
    }

    /** The first entry with an allow rule that the node accepts only once a default is chosen. */
    Optional<String> entryNeedingDefault() {
        return Optional.ofNullable(needsDefault);
    }

    /** The entry or section that is being applied. */
    public String position() {
        return position;
    }

    public void run(boolean dryRun, Consumer<Step> report) {
        for (List<Named> phase : tasks.values()) {
            for (Named each : phase) {
                position = each.name();
                each.task().run(dryRun, report);
            }
        }
    }

    void add(Phase phase, String name, Task task) {
        tasks.computeIfAbsent(phase, _ -> new ArrayList<>()).add(new Named(name, task));
    }

    /** Adds a write that is not reported. */
    void addQuiet(Phase phase, String name, Runnable write) {
        add(
                phase,
                name,
                (dryRun, _) -> {
                    if (!dryRun) {
                        write.run();
                    }
                });
    }

    void add(String action, String section, String name, JsonElement before, PlannedChange change) {
        String entry = section + "." + name;
        count(action.equals("delete"));
        warn(entry, change.warnings());
        addLosses(change.impact());
        change.partial().forEach((phase, write) -> addQuiet(phase, entry, write));
        add(
                change.phase(),
                entry,
                (dryRun, report) ->
                        report.accept(
                                new Step(
                                        action,
                                        section,
                                        name,
                                        change.keys(),
                                        before,
                                        change.after(),
                                        dryRun
                                                ? PlannedChange.describe(change.impact())
                                                : change.apply().get())));
    }

    void count(boolean isDeletion) {
        changes++;
        deletions += isDeletion ? 1 : 0;
    }

    void countLabel() {
        labels++;
    }

    void warn(String entry, List<String> texts) {
        for (String text : texts) {
            if (text.equals(AclDefault.NOT_CHOSEN)) {
                needsDefault = Objects.requireNonNullElse(needsDefault, entry);
            } else if (warnings.size() <= WARNINGS_MAX) {
                warnings.add(
                        warnings.size() < WARNINGS_MAX
                                ? entry + ": " + text
                                : "further warnings are omitted");
            }
        }
    }

    void fail(String entry, @Nullable String cause) {
        if (errors.size() < ERRORS_MAX) {
            errors.add(entry + ": " + cause);
        }
    }

    /** Runs a check of an entry, and collects its error. */
    void validate(String entry, Runnable check) {
        try {
            if (errors.size() < ERRORS_MAX) {
                check.run();
            }
        } catch (Problem e) {
            fail(entry, e.getMessage());
        } catch (StatusRuntimeException e) {
            switch (e.getStatus().getCode()) {
                case INVALID_ARGUMENT, FAILED_PRECONDITION ->
                        fail(entry, e.getStatus().getDescription());
                default -> throw e;
            }
        }
    }

    void requireValid() {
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
    }
}
