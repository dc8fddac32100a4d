package io.carillon.api.server;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.access.Caller;
import io.carillon.api.access.Permissions;
import io.carillon.api.between.FindUsers;
import io.carillon.api.between.HashPassword;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.between.SetUser;
import io.carillon.api.v1.AddUserRequest;
import io.carillon.api.v1.ChangeUserResponse;
import io.carillon.api.v1.GetCallerRequest;
import io.carillon.api.v1.GetCallerResponse;
import io.carillon.api.v1.ListUsersRequest;
import io.carillon.api.v1.ListUsersResponse;
import io.carillon.api.v1.ReloadUsersRequest;
import io.carillon.api.v1.ReloadUsersResponse;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.SetPasswordRequest;
import io.carillon.api.v1.User;
import io.carillon.api.v1.UserServiceGrpc.UserServiceImplBase;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** Users with passwords: the same at all nodes. */
final class UserApi extends UserServiceImplBase {
    private static final String SCRAM = "SCRAM-";

    private final NodeFanOut nodes;

    UserApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void getCaller(GetCallerRequest request, StreamObserver<GetCallerResponse> caller) {
        Caller known = AuthInterceptor.CALLER.get();
        Reply.one(
                caller,
                () ->
                        GetCallerResponse.newBuilder()
                                .setName(known.name())
                                .setRole(known.role().toString())
                                .addAllCalls(Permissions.granted(known.role()))
                                .build());
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> caller) {
        Reply.one(caller, () -> UserPage.read(nodes, request));
    }

    @Override
    public void addUser(AddUserRequest request, StreamObserver<ChangeUserResponse> caller) {
        Reply.one(
                caller,
                () -> {
                    String name = request.getName();
                    if (!find(name).isEmpty()) {
                        throw new Refused(
                                Code.ALREADY_EXISTS,
                                "there is a user "
                                        + name
                                        + "; to change its password: carillonctl user password "
                                        + name);
                    }
                    return request.getValidateOnly()
                            ? validate(name)
                            : change(name, hash(request.getPassword(), request.getScram()));
                });
    }

    @Override
    public void setPassword(SetPasswordRequest request, StreamObserver<ChangeUserResponse> caller) {
        Reply.one(
                caller,
                () -> {
                    String name = request.getName();
                    boolean scram =
                            known(name).stream()
                                            .flatMap(user -> user.getHashesList().stream())
                                            .anyMatch(hash -> hash.startsWith(SCRAM))
                                    || request.getScram();
                    return request.getValidateOnly()
                            ? validate(name)
                            : change(name, hash(request.getPassword(), scram));
                });
    }

    @Override
    public void removeUser(RemoveUserRequest request, StreamObserver<ChangeUserResponse> caller) {
        Reply.one(
                caller,
                () -> {
                    known(request.getName());
                    return change(request.getName(), List.of());
                });
    }

    @Override
    public void reloadUsers(
            ReloadUsersRequest request, StreamObserver<ReloadUsersResponse> caller) {
        NodeQuestion question = NodeQuestion.newBuilder().setReloadUsers(request).build();
        Reply.one(
                caller,
                () -> {
                    NodeFanOut.Said said = nodes.ask(question).understood();
                    ReloadUsersResponse.Builder all = ReloadUsersResponse.newBuilder();
                    said.answers()
                            .forEach(
                                    (node, answer) ->
                                            all.addNodes(
                                                    answer.getReloadedUsers().toBuilder()
                                                            .setNode(node)));
                    said.refusals()
                            .forEach(
                                    (node, reason) ->
                                            all.addNodesBuilder()
                                                    .setNode(node)
                                                    .setError(reason.getMessage()));
                    return all.build();
                });
    }

    /** What nodes have of a user; empty if none of those that answer has it. */
    private List<User> find(String name) throws Refused {
        if (name.isEmpty()) {
            throw new Refused(Code.INVALID_ARGUMENT, "name is missing");
        }
        FindUsers question = FindUsers.newBuilder().setName(name).setPageSize(1).build();
        return nodes
                .ask(NodeQuestion.newBuilder().setFindUsers(question).build())
                .understood()
                .answers()
                .values()
                .stream()
                .flatMap(answer -> answer.getUsers().getUsersList().stream())
                .toList();
    }

    private List<User> known(String name) throws Refused {
        List<User> users = find(name);
        if (users.isEmpty()) {
            throw new Refused(Code.NOT_FOUND, "there is no user " + name);
        }
        return users;
    }

    /** At this node: only what comes of it goes to the others. */
    private List<String> hash(ByteString password, boolean scram) throws Refused {
        if (password.isEmpty()) {
            throw new Refused(Code.INVALID_ARGUMENT, "the password is empty");
        }
        HashPassword question =
                HashPassword.newBuilder().setPassword(password).setScram(scram).build();
        NodeAnswer answer =
                nodes.ask(
                        nodes.self(), NodeQuestion.newBuilder().setHashPassword(question).build());
        return answer.getPasswordHashes().getHashesList();
    }

    /**
     * Has all nodes change a user.
     *
     * @throws Refused if none has done it
     */
    private ChangeUserResponse change(String name, List<String> hashes) throws Refused {
        SetUser question = SetUser.newBuilder().setName(name).addAllHashes(hashes).build();
        return changed(NodeQuestion.newBuilder().setSetUser(question).build());
    }

    /**
     * Asks all nodes whether they could.
     *
     * @throws Refused if none could
     */
    private ChangeUserResponse validate(String name) throws Refused {
        FindUsers question =
                FindUsers.newBuilder().setName(name).setPageSize(1).setToChange(true).build();
        return changed(NodeQuestion.newBuilder().setFindUsers(question).build());
    }

    private ChangeUserResponse changed(NodeQuestion question) throws Refused {
        NodeFanOut.Said said = nodes.ask(question).understood();
        ChangeUserResponse.Builder all = ChangeUserResponse.newBuilder();
        said.answers().keySet().forEach(node -> all.addNodesBuilder().setNode(node));
        said.refusals()
                .forEach(
                        (node, reason) ->
                                all.addNodesBuilder().setNode(node).setError(reason.getMessage()));
        return all.build();
    }
}
