package io.carillon.api.server;

import io.carillon.api.Refused;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.AclRuling;
import io.carillon.api.v1.AclServiceGrpc.AclServiceImplBase;
import io.carillon.api.v1.CheckAclRequest;
import io.carillon.api.v1.CheckAclResponse;
import io.carillon.api.v1.ReloadAclRequest;
import io.carillon.api.v1.ReloadAclResponse;
import io.carillon.api.v1.ReloadedAcl;
import io.grpc.stub.StreamObserver;

/** The calls for access rules: each node has a file of its own, so all are asked. */
final class AclApi extends AclServiceImplBase {
    private final NodeFanOut nodes;

    AclApi(NodeFanOut nodes) {
        this.nodes = nodes;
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
        NodeFanOut.Said said = nodes.ask(question).understood();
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
        NodeFanOut.Said said =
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
}
