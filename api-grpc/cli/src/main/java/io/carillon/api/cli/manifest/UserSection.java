package io.carillon.api.cli.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.v1.ApplyUsersResponse;
import io.carillon.api.v1.ApplyUsersResponse.Result;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.User;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The users of a file. Only their names stay in memory. A definition without credentials keeps the
 * stored ones.
 */
final class UserSection implements AutoCloseable {
    /** The memory limit for user names, which leaves room in a heap of 512 MiB. */
    private static final long NAME_BYTES_MAX = 256L << 20;

    private static final int NAME_OVERHEAD_BYTES = 88;

    /** The most batches whose impact is computed, since each scans all clients and sessions. */
    private static final int IMPACTS_MAX = 20;

    private final Plan plan;
    private final Set<String> names = new HashSet<>();
    private final UserSpool wanted = new UserSpool();
    private final Map<Phase, UserSpool> planned = new EnumMap<>(Phase.class);
    private long nameBytes;
    private int impacts;
    private boolean findsLosses;

    UserSection(Plan plan) {
        this.plan = plan;
    }

    /** Adds a user. Returns false for a duplicate. */
    boolean add(String name, JsonElement definition) {
        nameBytes += NAME_OVERHEAD_BYTES + (long) name.getBytes(UTF_8).length;
        if (nameBytes > NAME_BYTES_MAX) {
            throw Trees.invalid(
                    "the file has too many users; split it, and give each part its own --owner");
        }
        plan.validate(
                entry(name),
                () ->
                        wanted.add(
                                Trees.read(
                                                definition,
                                                UserCalls.FIELDS,
                                                PutUserRequest.newBuilder())
                                        .setName(name)
                                        .build()));
        return names.add(name);
    }

    /** With {@code findsLosses}, the plan learns which connected clients lose access. */
    void plan(UserCalls calls, OwnerLabels ownership, boolean prune, boolean findsLosses) {
        this.findsLosses = findsLosses;
        wanted.drain(
                batch -> {
                    plan.validate(UserCalls.SECTION, () -> compare(calls, batch, false));
                    named(ownership.claim(UserCalls.SECTION, names(batch), plan))
                            .forEach(user -> spool(Phase.LABEL).add(user));
                });
        if (prune) {
            calls.list(
                    false,
                    page ->
                            compare(
                                    calls,
                                    named(
                                            ownership.owned(
                                                    UserCalls.SECTION,
                                                    page.stream()
                                                            .map(User::getName)
                                                            .filter(name -> !names.contains(name))
                                                            .toList())),
                                    true));
        }
        planned.forEach(
                (phase, users) -> {
                    if (phase == Phase.LABEL) {
                        plan.addQuiet(
                                phase,
                                UserCalls.SECTION,
                                () ->
                                        users.drain(
                                                batch ->
                                                        ownership.label(
                                                                UserCalls.SECTION, names(batch))));
                    } else {
                        plan.add(
                                phase,
                                UserCalls.SECTION,
                                (dryRun, report) ->
                                        users.drain(
                                                batch ->
                                                        apply(
                                                                calls,
                                                                batch,
                                                                phase == Phase.DELETE_USERS,
                                                                dryRun,
                                                                report)));
                    }
                });
    }

    /** Whether the user is stored after the apply. */
    boolean willExist(String name, UserCalls calls, OwnerLabels ownership, boolean prune) {
        return names.contains(name)
                || (calls.isStored(name)
                        && (!prune || ownership.owned(UserCalls.SECTION, List.of(name)).isEmpty()));
    }

    private void compare(UserCalls calls, List<PutUserRequest> batch, boolean prune) {
        if (batch.isEmpty()) {
            return;
        }
        ApplyUsersResponse response = calls.apply(batch, prune, true, false);
        if (findsLosses
                && response.getResultsList().stream().anyMatch(Result::hasBefore)
                && impacts++ < IMPACTS_MAX) {
            plan.addLosses(calls.apply(batch, prune, true, true).getImpact());
        }
        plan.warn(UserCalls.SECTION, response.getWarningsList());
        for (int i = 0; i < batch.size(); i++) {
            Result result = response.getResults(i);
            plan.warn(entry(result.getName()), result.getWarningsList());
            if (!result.getError().isEmpty()) {
                plan.fail(entry(result.getName()), result.getError());
            } else if (result.getChanged()) {
                plan.count(prune);
                if (result.getPasswordChanged()) {
                    plan.countPassword();
                }
                spool(prune ? Phase.DELETE_USERS : phase(batch.get(i), result)).add(batch.get(i));
            }
        }
    }

    private static Phase phase(PutUserRequest user, Result result) {
        if (user.getDisabled()) {
            return Phase.DISABLE_USERS;
        }
        return result.hasBefore() ? Phase.UPDATE_USERS : Phase.CREATE_USERS;
    }

    private void apply(
            UserCalls calls,
            List<PutUserRequest> batch,
            boolean prune,
            boolean dryRun,
            Consumer<Step> report) {
        boolean withImpact = dryRun && impacts++ < IMPACTS_MAX;
        ApplyUsersResponse response = calls.apply(batch, prune, dryRun, withImpact);
        String impact =
                dryRun && !response.hasImpact()
                        ? "- impact not checked"
                        : PlannedChange.describe(response.getImpact());
        String remark =
                impact.isEmpty() || batch.size() == 1
                        ? impact
                        : impact + " (for the last " + batch.size() + " users together)";
        for (int i = 0; i < batch.size(); i++) {
            if (response.getResults(i).getChanged()) {
                report.accept(
                        step(
                                batch.get(i),
                                response.getResults(i),
                                prune,
                                i == batch.size() - 1 ? remark : ""));
            }
        }
        for (Result result : response.getResultsList()) {
            if (!result.getError().isEmpty()) {
                throw new Problem(
                        Cell.printable(entry(result.getName()) + ": " + result.getError()));
            }
        }
    }

    private static Step step(PutUserRequest user, Result result, boolean prune, String remark) {
        JsonObject before =
                result.hasBefore() ? Trees.of(result.getBefore(), UserCalls.FIELDS) : null;
        JsonElement old = before == null ? JsonNull.INSTANCE : before;
        if (prune) {
            return new Step(
                    "delete",
                    UserCalls.SECTION,
                    user.getName(),
                    List.of(),
                    old,
                    JsonNull.INSTANCE,
                    remark);
        }
        JsonObject after =
                Trees.of(
                        user.toBuilder()
                                .clearPassword()
                                .clearPasswordHashes()
                                .clearScram()
                                .clearGroups()
                                .addAllGroups(new TreeSet<>(user.getGroupsList())),
                        UserCalls.FIELDS);
        if (result.getPasswordChanged()) {
            after.addProperty(user.getPassword().isEmpty() ? "passwordHashes" : "password", "****");
        }
        return new Step(
                before == null ? "create" : "update",
                UserCalls.SECTION,
                user.getName(),
                ManifestSection.difference(after, before),
                old,
                after,
                remark);
    }

    private UserSpool spool(Phase phase) {
        return planned.computeIfAbsent(phase, _ -> new UserSpool());
    }

    private static List<String> names(List<PutUserRequest> users) {
        return users.stream().map(PutUserRequest::getName).toList();
    }

    private static List<PutUserRequest> named(List<String> names) {
        return names.stream()
                .map(name -> PutUserRequest.newBuilder().setName(name).build())
                .toList();
    }

    private static String entry(String name) {
        return UserCalls.SECTION + "." + name;
    }

    @Override
    public void close() {
        wanted.close();
        planned.values().forEach(UserSpool::close);
    }
}
