package io.carillon.admin.user;

import com.google.protobuf.util.Timestamps;
import io.carillon.admission.Admission;
import io.carillon.api.Refused;
import io.carillon.api.access.Caller;
import io.carillon.api.server.Reply;
import io.carillon.api.v1.ExplainTokenRequest;
import io.carillon.api.v1.ExplainTokenResponse;
import io.carillon.api.v1.GetAclRequest;
import io.carillon.api.v1.ProviderServiceGrpc.ProviderServiceImplBase;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.jwt.TokenReport;
import io.carillon.auth.oidc.AdminProvider;
import io.carillon.auth.stored.AccessTables;
import io.carillon.auth.stored.StoredAccess;
import io.carillon.config.auth.LoginMethod;
import io.carillon.config.listener.ListenerAccess;
import io.carillon.config.listener.ListenerConfig;
import io.carillon.config.schema.Types;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The gRPC service that explains an identity provider's token. */
final class ProviderApi extends ProviderServiceImplBase {
    private static final int TOKEN_LENGTH_MAX = 65_535;
    private static final SocketAddress NOWHERE = InetSocketAddress.createUnresolved("unknown", 0);

    private final AccessAdmin node;
    private final AclChanges stored;

    ProviderApi(AccessAdmin node, AclChanges stored) {
        this.node = node;
        this.stored = stored;
    }

    @Override
    public void explainToken(
            ExplainTokenRequest request, StreamObserver<ExplainTokenResponse> caller) {
        Reply.one(caller, () -> explain(request).build());
    }

    private ExplainTokenResponse.Builder explain(ExplainTokenRequest request) throws Refused {
        String token = request.getToken().strip().replaceFirst("(?i)^Bearer ", "");
        if (token.isEmpty() || token.length() > TOKEN_LENGTH_MAX) {
            throw UserChecks.invalid("give a token of 1 to 65,535 characters");
        }
        if (AdminProvider.LOCAL_TOKEN.matcher(token).lookingAt()) {
            throw UserChecks.invalid(
                    "this is the broker's own token, not an identity provider's; see carillonctl token list");
        }
        return request.getAdmin() ? ofAdmin(token) : ofClient(token, request);
    }

    private ExplainTokenResponse.Builder ofAdmin(String token) throws Refused {
        if (node.admins().isEmpty()
                || node.config().admin().oidc().orElseThrow().tokens().audiences().isEmpty()) {
            return ExplainTokenResponse.newBuilder()
                    .setReason(
                            "this node accepts no bearer tokens of a provider: admin.oidc.audience is not set");
        }
        AdminProvider provider = node.admins().get();
        ExplainTokenResponse.Builder response = describe("admin.oidc", provider.explain(token));
        try {
            Optional<Caller> caller = provider.authenticate(token, "");
            return caller.isEmpty()
                    ? response.setReason("it is not a JWT")
                    : response.setAccepted(true)
                            .setUser(caller.get().name())
                            .setRole(caller.get().role().toString());
        } catch (Refused e) {
            return response.setReason(e.getMessage());
        }
    }

    private ExplainTokenResponse.Builder ofClient(String token, ExplainTokenRequest request)
            throws Refused {
        if (node.tokens().isEmpty()) {
            return ExplainTokenResponse.newBuilder()
                    .setReason(
                            "this node accepts no tokens from clients: neither auth.jwt nor issuers is set");
        }
        ListenerAccess listener = listener(request.getListener());
        X509Certificate certificate =
                request.getCertificate().isEmpty()
                        ? null
                        : CertificateApi.parse(request.getCertificate());
        Login login =
                new Login(
                        request.getClientId(),
                        null,
                        null,
                        certificate,
                        NOWHERE,
                        NOWHERE,
                        request.getListener());
        TokenReport.OfClient report = node.tokens().get().explain(token, login, Instant.now());
        ExplainTokenResponse.Builder response = describe(report.section(), report.checks());
        if (!listener.offers(report.method())
                && !(listener.offers(LoginMethod.INTROSPECTION)
                        && node.tokens().get().opaque().isPresent())) {
            return response.setReason(
                    "the listener's auth.methods does not include "
                            + Types.choice(LoginMethod.class).format(report.method()));
        }
        CompletableFuture<AuthResult.Final> admitted = new CompletableFuture<>();
        node.access().admit(login, report.result(), admitted::complete);
        return switch (admitted.join()) {
            case AuthResult.Refused refused -> response.setReason(refused.cause());
            case AuthResult.Accepted accepted ->
                    permissions(
                            accepted.identity(), request, identity(accepted.identity(), response));
        };
    }

    private ListenerAccess listener(String name) throws Refused {
        ListenerConfig listener = node.config().listeners().get(name);
        if (listener == null && !name.isEmpty()) {
            throw UserChecks.invalid(
                    "unknown listener "
                            + name
                            + "; use one of "
                            + node.config().listeners().keySet());
        }
        return listener == null ? ListenerAccess.INHERITED : listener.access();
    }

    private ExplainTokenResponse.Builder identity(
            Identity client, ExplainTokenResponse.Builder response) {
        Grant grant = client.grant();
        if (grant.expiry() != null) {
            response.getExpiresBuilder()
                    .setSeconds(
                            Math.min(
                                    grant.expiry().getEpochSecond(),
                                    Timestamps.MAX_VALUE.getSeconds()));
        }
        if (grant.publish() != null) {
            response.getPublishBuilder()
                    .addAllFilters(grant.publish().stream().map(TopicFilter::text).toList());
        }
        if (grant.subscribe() != null) {
            response.getSubscribeBuilder()
                    .addAllFilters(grant.subscribe().stream().map(TopicFilter::text).toList());
        }
        AccessDecision login = node.access().whyLogin(client);
        return response.setAccepted(login.allowed())
                .setReason(login.allowed() ? "" : login.by())
                .setUser(Objects.requireNonNull(client.userName()))
                .setClientId(client.clientId())
                .putAllAttributes(client.attributes())
                .addAllGroups(
                        node.acls().groups(client).stream()
                                .filter(group -> !group.startsWith(Grant.RESERVED_PREFIX))
                                .sorted()
                                .toList());
    }

    private ExplainTokenResponse.Builder permissions(
            Identity client, ExplainTokenRequest request, ExplainTokenResponse.Builder response)
            throws Refused {
        if (StoredAccess.isStored(client)) {
            response.addAcls(
                    stored.get(GetAclRequest.newBuilder().setUser(response.getUser()).build()));
        }
        for (String group : response.getGroupsList()) {
            if (node.stored().store().local(AccessTables.GROUPS).containsKey(group)) {
                response.addAcls(stored.get(GetAclRequest.newBuilder().setGroup(group).build()));
            }
        }
        response.addAcls(stored.get(GetAclRequest.getDefaultInstance()));
        try {
            for (String topic : request.getPublishList()) {
                add(
                        "publish " + topic,
                        Admission.whyPublish(
                                node.access(), client, Topic.of(topic), QoS.AT_MOST_ONCE, false),
                        response);
            }
            for (String filter : request.getSubscribeList()) {
                add(
                        "subscribe " + filter,
                        node.access()
                                .whySubscribe(client, TopicFilter.of(filter), QoS.AT_MOST_ONCE),
                        response);
            }
        } catch (InvalidTopic e) {
            throw UserChecks.invalid(String.valueOf(e.getMessage()));
        }
        return response;
    }

    private static void add(
            String name, AccessDecision decision, ExplainTokenResponse.Builder response) {
        response.addChecksBuilder()
                .setName(name)
                .setExpected("allowed")
                .setReceived(
                        (decision.allowed() ? "allowed" : "denied")
                                + (decision.by().isEmpty() ? "" : ": " + decision.by()))
                .setPassed(decision.allowed());
    }

    private static ExplainTokenResponse.Builder describe(
            String section, List<TokenReport.Check> checks) {
        ExplainTokenResponse.Builder response =
                ExplainTokenResponse.newBuilder().setSection(section);
        checks.forEach(
                check ->
                        response.addChecksBuilder()
                                .setName(check.name())
                                .setExpected(check.expected())
                                .setReceived(check.received())
                                .setPassed(check.passed()));
        return response;
    }
}
