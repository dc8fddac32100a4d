package io.carillon.admin.user;

import io.carillon.api.Refused;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.server.Reply;
import io.carillon.api.v1.AccessChange;
import io.carillon.api.v1.AccessSettings;
import io.carillon.api.v1.Acl;
import io.carillon.api.v1.AclRule;
import io.carillon.api.v1.AclRuling;
import io.carillon.api.v1.AclServiceGrpc.AclServiceImplBase;
import io.carillon.api.v1.AuthSourceReport;
import io.carillon.api.v1.AuthSourceResult;
import io.carillon.api.v1.CheckAclRequest;
import io.carillon.api.v1.CheckAclResponse;
import io.carillon.api.v1.GetAccessSettingsRequest;
import io.carillon.api.v1.GetAclRequest;
import io.carillon.api.v1.InvalidateAuthCacheRequest;
import io.carillon.api.v1.PutAclRequest;
import io.carillon.api.v1.ReloadAclRequest;
import io.carillon.api.v1.ReloadAclResponse;
import io.carillon.api.v1.ReloadedAcl;
import io.carillon.api.v1.TestAuthSourceRequest;
import io.carillon.api.v1.UpdateAccessSettingsRequest;
import io.grpc.stub.StreamObserver;
import java.util.Set;

/** The gRPC service for authorization. Each node has its own ACL files, so checks go to all. */
final class AclApi extends AclServiceImplBase {
    private final NodeFanOut nodes;
    private final AclChanges stored;

    AclApi(NodeFanOut nodes, AclChanges stored) {
        this.nodes = nodes;
        this.stored = stored;
    }

    @Override
    public void getAcl(GetAclRequest request, StreamObserver<Acl> caller) {
        Reply.one(caller, () -> stored.get(request));
    }

    @Override
    public void putAcl(PutAclRequest request, StreamObserver<AccessChange> caller) {
        Reply.one(
                caller,
                () -> stored.put(request.getRestrictOnly() ? restricting(request) : request));
    }

    /** Rejects wider access, and ties the request to the revision that was checked. */
    private PutAclRequest restricting(PutAclRequest request) throws Refused {
        Acl current =
                stored.get(
                        GetAclRequest.newBuilder()
                                .setUser(request.getUser())
                                .setGroup(request.getGroup())
                                .build());
        Set<AclRule> before = Set.copyOf(current.getRulesList());
        Set<AclRule> after =
                Set.copyOf(RuleMessages.of(RuleMessages.parse(request.getRulesList(), true)));
        if (after.stream().anyMatch(rule -> rule.getDeny().isEmpty() && !before.contains(rule))
                || before.stream()
                        .anyMatch(rule -> rule.getAllow().isEmpty() && !after.contains(rule))) {
            throw UserChecks.invalid(
                    "these rules could widen access, but user and group are both empty or restrictOnly is set;"
                            + " give one a value, or omit them to change the global rules");
        }
        return request.hasIfRevision()
                ? request
                : request.toBuilder().setIfRevision(current.getRevision()).build();
    }

    @Override
    public void getAccessSettings(
            GetAccessSettingsRequest request, StreamObserver<AccessSettings> caller) {
        Reply.one(caller, () -> stored.settings(request));
    }

    @Override
    public void updateAccessSettings(
            UpdateAccessSettingsRequest request, StreamObserver<AccessChange> caller) {
        Reply.one(caller, () -> stored.update(request));
    }

    @Override
    public void reloadAcl(ReloadAclRequest request, StreamObserver<ReloadAclResponse> caller) {
        Reply.one(caller, () -> reload(request));
    }

    private ReloadAclResponse reload(ReloadAclRequest request) throws Refused {
        NodeQuestion question = NodeQuestion.newBuilder().setReloadAcl(request).build();
        ReloadAclResponse.Builder all = ReloadAclResponse.newBuilder();
        if (!request.getNode().isEmpty()) {
            return all.addNodes(nodes.ask(request.getNode(), question).getReloadedAcl()).build();
        }
        NodeFanOut.Responses said = nodes.ask(question).understood();
        said.answers().values().forEach(answer -> all.addNodes(answer.getReloadedAcl()));
        said.refusals()
                .forEach(
                        (node, reason) ->
                                all.addNodes(
                                        ReloadedAcl.newBuilder()
                                                .setNode(node)
                                                .setError(reason.getMessage())));
        return all.build();
    }

    @Override
    public void checkAcl(CheckAclRequest request, StreamObserver<CheckAclResponse> caller) {
        Reply.one(caller, () -> check(request));
    }

    private CheckAclResponse check(CheckAclRequest request) throws Refused {
        NodeFanOut.Responses said =
                nodes.ask(NodeQuestion.newBuilder().setCheckAcl(request).build()).understood();
        CheckAclResponse.Builder all = CheckAclResponse.newBuilder();
        said.answers().values().forEach(answer -> all.addNodes(answer.getAclRuling()));
        said.refusals()
                .forEach(
                        (node, reason) ->
                                all.addNodes(
                                        AclRuling.newBuilder()
                                                .setNode(node)
                                                .setError(reason.getMessage())));
        return all.build();
    }

    @Override
    public void invalidateAuthCache(
            InvalidateAuthCacheRequest request, StreamObserver<AuthSourceReport> caller) {
        Reply.one(caller, () -> report(nodes.ask(request)));
    }

    @Override
    public void testAuthSource(
            TestAuthSourceRequest request, StreamObserver<AuthSourceReport> caller) {
        Reply.one(caller, () -> report(nodes.ask(request)));
    }

    private static AuthSourceReport report(NodeFanOut.Responses responses) throws Refused {
        AuthSourceReport.Builder all = AuthSourceReport.newBuilder();
        responses
                .understood()
                .answers()
                .values()
                .forEach(each -> all.mergeFrom(each.getAuthSourceReport()));
        responses
                .refusals()
                .forEach(
                        (node, reason) ->
                                all.addResults(
                                        AuthSourceResult.newBuilder()
                                                .setNode(node)
                                                .setOutcome("error")
                                                .setDetail(reason.getMessage())));
        return all.build();
    }
}
