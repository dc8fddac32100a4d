package io.carillon.check.endurance;

import static io.carillon.check.access.RetryingAdmin.connectors;
import static io.carillon.check.access.RetryingAdmin.timed;

import io.carillon.api.v1.AclRule;
import io.carillon.api.v1.AclServiceGrpc;
import io.carillon.api.v1.BindCertificatesRequest;
import io.carillon.api.v1.CertificateBinding;
import io.carillon.api.v1.CertificateServiceGrpc;
import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ConnectorChange;
import io.carillon.api.v1.DeleteConnectorRequest;
import io.carillon.api.v1.DeleteSessionRequest;
import io.carillon.api.v1.Limit;
import io.carillon.api.v1.LimitServiceGrpc;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.RemoveLimitRequest;
import io.carillon.api.v1.RemoveUserRequest;
import io.carillon.api.v1.SetLimitRequest;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.check.access.RetryingAdmin;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Creates users, limits and definitions, and deletes them in reverse order. Blocks. */
final class TenantAdmin {
    private final RetryingAdmin admin;
    private final Deque<Function<Channel, ?>> deletions = new ArrayDeque<>();

    TenantAdmin(RetryingAdmin admin) {
        this.admin = admin;
    }

    /** Creates a user, and returns its secret. */
    String createUser(String name, String topics, String... readOnly) throws InterruptedException {
        return createUser(name, Map.of(), topics, readOnly);
    }

    String createUser(
            String name, Map<String, String> attributes, String topics, String... readOnly)
            throws InterruptedException {
        PutUserRequest user =
                PutUserRequest.newBuilder()
                        .setName(name)
                        .putAllAttributes(attributes)
                        .setGenerateSecret(true)
                        .addRules(AclRule.newBuilder().setAllow("publish").addTopics(topics))
                        .addRules(
                                AclRule.newBuilder()
                                        .setAllow("subscribe")
                                        .addTopics(topics)
                                        .addAllTopics(List.of(readOnly)))
                        .build();
        // The other workloads' clients have no rules.
        UpdateAccessSettingsRequest open =
                UpdateAccessSettingsRequest.newBuilder().setAllowByDefault(true).build();
        admin.retry(
                channel ->
                        timed(AclServiceGrpc.newBlockingStub(channel)).updateAccessSettings(open),
                _ -> true);
        RemoveUserRequest removal = RemoveUserRequest.newBuilder().setName(name).build();
        deletions.push(
                channel -> timed(UserServiceGrpc.newBlockingStub(channel)).removeUser(removal));
        return admin.retry(
                        channel -> timed(UserServiceGrpc.newBlockingStub(channel)).putUser(user),
                        _ -> true)
                .getSecret();
    }

    /** Binds a certificate to a user. The binding is deleted with its user. */
    void bind(String user, Path certificate) throws IOException, InterruptedException {
        BindCertificatesRequest request =
                BindCertificatesRequest.newBuilder()
                        .addBindings(
                                CertificateBinding.newBuilder()
                                        .setUser(user)
                                        .setFingerprint(fingerprint(certificate)))
                        .build();
        admin.retry(
                channel ->
                        timed(CertificateServiceGrpc.newBlockingStub(channel))
                                .bindCertificates(request),
                _ -> true);
    }

    private static String fingerprint(Path certificate) throws IOException {
        try (InputStream pem = Files.newInputStream(certificate)) {
            byte[] der =
                    CertificateFactory.getInstance("X.509").generateCertificate(pem).getEncoded();
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(der));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + certificate, e);
        }
    }

    void createStream(String name, Map<String, Object> keys) throws InterruptedException {
        put(channel -> connectors(channel).putStream(RetryingAdmin.definition(name, keys)));
        deletions.push(channel -> connectors(channel).deleteStream(forced(name)));
    }

    void createWorkQueue(String name, Map<String, Object> keys) throws InterruptedException {
        put(channel -> connectors(channel).putWorkQueue(RetryingAdmin.definition(name, keys)));
        deletions.push(channel -> connectors(channel).deleteWorkQueue(forced(name)));
    }

    void createSink(String name, Map<String, Object> keys) throws InterruptedException {
        put(channel -> connectors(channel).putSink(RetryingAdmin.definition(name, keys)));
        deletions.push(channel -> connectors(channel).deleteSink(forced(name)));
    }

    /** Creates a bridge whose remote broker is this cluster, where it leaves a session. */
    void createBridge(String name, String clientId, Map<String, Object> settings)
            throws InterruptedException {
        Map<String, Object> keys = new HashMap<>(settings);
        keys.put("clientId", clientId);
        DeleteSessionRequest session =
                DeleteSessionRequest.newBuilder().setClientId(clientId).build();
        deletions.push(
                channel ->
                        timed(ClientServiceGrpc.newBlockingStub(channel)).deleteSession(session));
        put(channel -> connectors(channel).putBridge(RetryingAdmin.definition(name, keys)));
        deletions.push(channel -> connectors(channel).deleteBridge(forced(name)));
    }

    /** Limits the publish rate of the clients that have the tenant's topic prefix. */
    void limitRate(String tenant, int messagesPerSecond) throws InterruptedException {
        SetLimitRequest limit =
                SetLimitRequest.newBuilder()
                        .setKind(Limit.Kind.TENANT)
                        .setName(tenant)
                        .setMessagesPerSecond(messagesPerSecond)
                        .build();
        RemoveLimitRequest removal =
                RemoveLimitRequest.newBuilder().setKind(Limit.Kind.TENANT).setName(tenant).build();
        deletions.push(
                channel -> timed(LimitServiceGrpc.newBlockingStub(channel)).removeLimit(removal));
        admin.retry(
                channel -> timed(LimitServiceGrpc.newBlockingStub(channel)).setLimit(limit),
                _ -> true);
    }

    private void put(Function<Channel, ConnectorChange> request) throws InterruptedException {
        admin.retry(request, change -> change.getPendingNodesCount() == 0);
    }

    private static DeleteConnectorRequest forced(String name) {
        return DeleteConnectorRequest.newBuilder().setName(name).setForce(true).build();
    }

    void deleteAll() throws InterruptedException {
        for (Function<Channel, ?> deletion : deletions) {
            admin.retry(channel -> delete(deletion, channel), _ -> true);
        }
    }

    private static Object delete(Function<Channel, ?> deletion, Channel channel) {
        try {
            return deletion.apply(channel);
        } catch (StatusRuntimeException e) {
            // An earlier attempt that timed out may have succeeded.
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return e.getStatus();
        }
    }
}
