package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.AddUserRequest;
import io.carillon.api.v1.ChangeUserResponse;
import io.carillon.api.v1.ChangedNode;
import io.carillon.api.v1.ListUsersRequest;
import io.carillon.api.v1.ListUsersResponse;
import io.carillon.api.v1.ReloadUsersRequest;
import io.carillon.api.v1.ReloadUsersResponse;
import io.carillon.api.v1.ReloadedUsers;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.SetPasswordRequest;
import io.carillon.api.v1.User;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.api.v1.UserServiceGrpc.UserServiceBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for users with passwords. */
@Command(name = "user", description = "Manages password users in auth.passwords.file on all nodes.")
final class UserCommand {
    private static final int FAILED = 1;

    private final Set<ChangedNode> noted = new HashSet<>();

    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists users.")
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
                    ListUsersResponse found =
                            listing.read(
                                    ctl,
                                    ListUsersRequest.newBuilder().setName(name).build(),
                                    stub()::listUsers);
                    Table table = new Table("!USER", "PASSWORD", "MISSING AT");
                    for (User user : found.getUsersList()) {
                        table.row(
                                user.getName(),
                                String.join(", ", user.getHashesList()),
                                Cell.bad(String.join(", ", user.getMissingAtList())));
                    }
                    ctl.out().show(found, table);
                });
    }

    @Command(description = "Adds a user. Prompts for the password or reads it from standard input.")
    int add(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--scram", description = "Also store SCRAM credentials.")
                    boolean scram) {
        AddUserRequest.Builder user = AddUserRequest.newBuilder().setName(name).setScram(scram);
        check(calls -> calls.addUser(user.clone().setValidateOnly(true).build()));
        return tell(
                stub().addUser(user.setPassword(PasswordInput.read(name)).build()),
                "User " + name + " is added");
    }

    @Command(
            description =
                    "Changes a user's password. Prompts for it or reads it from standard input.")
    int password(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--scram",
                            description =
                                    "Also store SCRAM credentials; implied if the user already has them.")
                    boolean scram) {
        SetPasswordRequest.Builder user =
                SetPasswordRequest.newBuilder().setName(name).setScram(scram);
        check(calls -> calls.setPassword(user.clone().setValidateOnly(true).build()));
        return tell(
                stub().setPassword(user.setPassword(PasswordInput.read(name)).build()),
                "The password of " + name + " is changed");
    }

    @Command(description = "Removes a user and disconnects its clients.")
    int remove(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--yes", description = "Don't ask.") boolean yes) {
        ctl.confirm(yes, "Removing the user " + name);
        return tell(
                stub().removeUser(RemoveUserRequest.newBuilder().setName(name).build()),
                "User " + name + " is removed");
    }

    @Command(description = "Reloads the password file on all nodes and reports errors.")
    int reload() {
        ReloadUsersResponse done = stub().reloadUsers(ReloadUsersRequest.getDefaultInstance());
        Table table = new Table("NODE", "USERS", "!RESULT");
        boolean good = true;
        for (ReloadedUsers each : done.getNodesList()) {
            boolean read = each.getError().isEmpty();
            good &= read;
            table.row(
                    each.getNode(),
                    String.valueOf(each.getUsers()),
                    read
                            ? Cell.good("read")
                            : Cell.bad(
                                    "reload failed, keeping the previous users: "
                                            + each.getError()));
        }
        ctl.out().show(done, table);
        return good ? 0 : FAILED;
    }

    /** Says what stands in the way before anybody types a password. */
    private void check(Function<UserServiceBlockingStub, ChangeUserResponse> question) {
        try {
            noteFailures(question.apply(stub()));
        } catch (StatusRuntimeException e) {
            // Earlier releases find all else first, and then that there is no password.
            if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw e;
            }
        }
    }

    private int tell(ChangeUserResponse done, String what) {
        int failed = noteFailures(done);
        int changed = done.getNodesCount() - failed;
        ctl.out().done(done, what + (failed == 0 ? "." : " on only " + changed + " nodes."));
        return failed == 0 ? 0 : FAILED;
    }

    /** Names the nodes that can't do it, each once; returns how many. */
    private int noteFailures(ChangeUserResponse response) {
        int failed = 0;
        for (ChangedNode node : response.getNodesList()) {
            if (!node.getError().isEmpty()) {
                failed++;
                if (noted.add(node)) {
                    ctl.out().note("Failed on " + node.getNode() + ": " + node.getError());
                }
            }
        }
        return failed;
    }

    private UserServiceBlockingStub stub() {
        return UserServiceGrpc.newBlockingStub(ctl.calls());
    }
}
