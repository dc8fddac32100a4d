package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.DeleteGroupRequest;
import io.carillon.api.v1.GetGroupRequest;
import io.carillon.api.v1.GroupServiceGrpc;
import io.carillon.api.v1.GroupServiceGrpc.GroupServiceBlockingStub;
import io.carillon.api.v1.ListGroupsRequest;
import io.carillon.api.v1.ListGroupsResponse;
import io.carillon.api.v1.PutGroupRequest;
import io.carillon.api.v1.UserGroup;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for groups of users. */
@Command(
        name = "group",
        description = "Manages groups of users.",
        footer = "Members: user update --add-group, user list --group. Rules: acl list --group.")
final class GroupCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists groups.")
    void list(
            @Mixin Listing listing,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Name pattern; * matches any characters.")
                    String name) {
        listing.run(
                ctl,
                () -> {
                    ListGroupsResponse found =
                            listing.read(
                                    ctl,
                                    ListGroupsRequest.newBuilder()
                                            .setName(name)
                                            .setIncludeImplicit(true)
                                            .build(),
                                    stub()::listGroups);
                    Table table = new Table("!GROUP", ">RULES", "STATE", "SOURCE", "DESCRIPTION");
                    for (UserGroup group : found.getGroupsList()) {
                        table.row(
                                group.getName(),
                                group.getRulesCount(),
                                group.getDisabled() ? Cell.bad("disabled") : Cell.good("enabled"),
                                String.join(", ", group.getSourcesList()),
                                group.getDescription());
                    }
                    ctl.out().show(found, table);
                });
    }

    @Command(description = "Adds a group.")
    void add(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--description",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "A note for operators.")
                    String description) {
        put(
                PutGroupRequest.newBuilder()
                        .setName(name)
                        .setDescription(description)
                        .setIfRevision(0),
                new DryRun(),
                "added");
    }

    @Command(description = "Disconnects all members and rejects their logins.")
    void disable(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin DryRun dryRun,
            @Mixin Lockout lockout) {
        if (!dryRun.enabled) {
            lockout.announce(
                    ctl,
                    () ->
                            stub().putGroup(current(name).setDisabled(true).setDryRun(true).build())
                                    .getImpact());
        }
        put(current(name).setDisabled(true), dryRun, "disabled");
        dryRun.note(ctl, true, Consequences.DISCONNECTS);
    }

    @Command(description = "Enables a disabled group.")
    void enable(@Parameters(paramLabel = "NAME") String name) {
        put(current(name).setDisabled(false), new DryRun(), "enabled");
    }

    @Command(description = "Removes a group and its rules, but not its members.")
    void remove(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--yes", description = "Don't ask.") boolean yes,
            @Mixin DryRun dryRun) {
        DeleteGroupRequest.Builder request = DeleteGroupRequest.newBuilder().setName(name);
        if (!dryRun.enabled) {
            Lockout.preview(
                    ctl, () -> stub().deleteGroup(request.setDryRun(true).build()).getImpact());
            ctl.confirm(yes, "Removing the group " + name);
        }
        dryRun.report(
                ctl,
                stub().deleteGroup(request.setDryRun(dryRun.enabled).build()),
                "Group " + name + " is removed.");
        dryRun.note(ctl, true, Consequences.MAY_DROP_WILLS);
    }

    private PutGroupRequest.Builder current(String name) {
        UserGroup group = find(name);
        return PutGroupRequest.newBuilder()
                .setName(name)
                .setDescription(group.getDescription())
                .addAllRules(group.getRulesList())
                .setIfRevision(group.getRevision());
    }

    /** Looks up a group, including one that only ACL files or users name. */
    private UserGroup find(String name) {
        try {
            return stub().getGroup(GetGroupRequest.newBuilder().setName(name).build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            var request = ListGroupsRequest.newBuilder().setName(name).setIncludeImplicit(true);
            return stub().listGroups(request.build()).getGroupsList().stream()
                    .filter(group -> group.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> e);
        }
    }

    private void put(PutGroupRequest.Builder group, DryRun dryRun, String outcome) {
        dryRun.report(
                ctl,
                stub().putGroup(group.setDryRun(dryRun.enabled).build()),
                "Group " + group.getName() + " is " + outcome + ".");
    }

    private GroupServiceBlockingStub stub() {
        return GroupServiceGrpc.newBlockingStub(ctl.calls());
    }
}
