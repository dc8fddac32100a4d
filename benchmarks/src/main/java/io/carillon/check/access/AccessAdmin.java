package io.carillon.check.access;

import io.carillon.api.access.TokenFile;
import io.carillon.api.v1.AclRule;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.FinalizeUpgradeRequest;
import io.carillon.api.v1.PutAclRequest;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.RotatePasswordRequest;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import io.carillon.api.v1.UpdateUserRequest;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.check.history.Revocation;
import io.carillon.testing.cluster.ClusterNode;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Grants and revokes access through the admin API. Failed calls throw gRPC's exception. */
public final class AccessAdmin {
    private static final int PORT = 9883;
    private static final int TIMEOUT_SECONDS = 8;
    private static final int FINALIZE_SECONDS = 60;
    private static final int FINALIZE_ATTEMPTS = 5;
    private static final AclRule ALLOW =
            AclRule.newBuilder().setAllow("publish").addTopics(Grant.TOPIC).build();
    private static final AclRule DENY =
            AclRule.newBuilder().setDeny("publish").addTopics(Grant.TOPIC).build();

    private final String token = UUID.randomUUID().toString();
    private final Path tokenFile;

    public AccessAdmin(Path work) throws IOException {
        tokenFile =
                Files.writeString(
                        work.resolve("admin-tokens"),
                        "checker admin " + TokenFile.sha256(token) + "\n");
    }

    /** Opens the nodes' admin API to this process, even from outside their network namespaces. */
    public List<String> settings() {
        return List.of(
                "admin.bind=" + ClusterNode.HOST + ":" + PORT,
                "admin.tokens=" + tokenFile,
                "admin.allowPlaintext=true",
                // A rate-limited login would look like a revoked one.
                "auth.passwords.failuresMax=1000000");
    }

    public String token() {
        return token;
    }

    /** Finalizes an upgrade, and returns the new feature level. */
    public int finalizeUpgrade(InetAddress node) {
        for (int attempt = 1; ; attempt++) {
            try {
                return finalizeOnce(node);
            } catch (StatusRuntimeException e) {
                // After a restart, an election can outlast the node's wait for the write.
                if (attempt == FINALIZE_ATTEMPTS
                        || e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
            }
        }
    }

    private int finalizeOnce(InetAddress node) {
        return call(
                        node,
                        channel ->
                                ClusterServiceGrpc.newBlockingStub(channel)
                                        .withDeadlineAfter(FINALIZE_SECONDS, TimeUnit.SECONDS)
                                        .finalizeUpgrade(
                                                FinalizeUpgradeRequest.getDefaultInstance()))
                .getFeatureLevel();
    }

    Grant grant(InetAddress node, String user, Revocation kind) {
        // The other workloads' clients have no rules.
        call(
                node,
                channel ->
                        AclServiceGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .updateAccessSettings(
                                        UpdateAccessSettingsRequest.newBuilder()
                                                .setAllowByDefault(true)
                                                .build()));
        PutUserRequest.Builder request =
                PutUserRequest.newBuilder().setName(user).setGenerateSecret(true);
        if (kind == Revocation.GROUP_RULE) {
            call(node, channel -> putRule(channel, user, kind, ALLOW));
            request.addGroups(user);
        } else {
            request.addRules(ALLOW);
        }
        String secret =
                call(node, channel -> users(channel).createUser(request.build())).getSecret();
        return new Grant(user, secret, kind, new CompletableFuture<>());
    }

    void revoke(InetAddress node, Grant grant) {
        try {
            call(node, channel -> revoke(channel, grant.user(), grant.kind()));
        } catch (StatusRuntimeException e) {
            // An earlier attempt that timed out may have deleted the user.
            if (grant.kind() != Revocation.DELETE_USER
                    || e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
    }

    private static Object revoke(Channel channel, String user, Revocation kind) {
        var users = users(channel);
        return switch (kind) {
            case DELETE_USER ->
                    users.removeUser(RemoveUserRequest.newBuilder().setName(user).build());
            case DISABLE_USER ->
                    users.updateUser(
                            UpdateUserRequest.newBuilder().setName(user).setDisabled(true).build());
            case CHANGE_PASSWORD ->
                    users.rotatePassword(
                            RotatePasswordRequest.newBuilder()
                                    .setName(user)
                                    .setGenerateSecret(true)
                                    .build());
            case USER_RULE, GROUP_RULE -> putRule(channel, user, kind, DENY);
        };
    }

    private static Object putRule(Channel channel, String name, Revocation kind, AclRule rule) {
        PutAclRequest.Builder request = PutAclRequest.newBuilder().addRules(rule);
        if (kind == Revocation.GROUP_RULE) {
            request.setGroup(name);
        } else {
            request.setUser(name);
        }
        return AclServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .putAcl(request.build());
    }

    private static UserServiceGrpc.UserServiceBlockingStub users(Channel channel) {
        return UserServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Calls a node on a new channel, since reconnect backoff would avoid a restarted node. */
    public <T> T call(InetAddress node, Function<Channel, T> call) {
        Metadata headers = new Metadata();
        headers.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Bearer " + token);
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(new InetSocketAddress(node, PORT))
                        .usePlaintext()
                        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .build();
        try {
            return call.apply(channel);
        } finally {
            channel.shutdownNow();
        }
    }
}
