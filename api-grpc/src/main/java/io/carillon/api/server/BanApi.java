package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.between.TakeBan;
import io.carillon.api.v1.AddBanRequest;
import io.carillon.api.v1.AddBanResponse;
import io.carillon.api.v1.Ban;
import io.carillon.api.v1.BanServiceGrpc.BanServiceImplBase;
import io.carillon.api.v1.LiftBanRequest;
import io.carillon.api.v1.LiftBanResponse;
import io.carillon.api.v1.ListBansRequest;
import io.carillon.api.v1.ListBansResponse;
import io.grpc.stub.StreamObserver;
import java.util.Set;

/** The calls for bans. Any node knows; all are told, so that a ban holds once it is answered. */
final class BanApi extends BanServiceImplBase {
    private final NodeFanOut nodes;

    BanApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void listBans(ListBansRequest request, StreamObserver<ListBansResponse> caller) {
        NodeQuestion question = NodeQuestion.newBuilder().setListBans(request).build();
        Reply.one(caller, () -> nodes.ask(nodes.self(), question).getBans());
    }

    @Override
    public void addBan(AddBanRequest request, StreamObserver<AddBanResponse> caller) {
        Reply.one(
                caller,
                () ->
                        AddBanResponse.newBuilder()
                                .addAllMissingNodes(tell(request.getBan(), false))
                                .build());
    }

    @Override
    public void liftBan(LiftBanRequest request, StreamObserver<LiftBanResponse> caller) {
        Ban ban = Ban.newBuilder().setKind(request.getKind()).setValue(request.getValue()).build();
        Reply.one(
                caller,
                () -> LiftBanResponse.newBuilder().addAllMissingNodes(tell(ban, true)).build());
    }

    /** Has all nodes take it up, and returns those that do not answer. */
    private Set<String> tell(Ban ban, boolean lift) throws Refused {
        if (ban.getKind() == Ban.Kind.KIND_UNSPECIFIED || ban.getValue().isEmpty()) {
            throw new Refused(Code.INVALID_ARGUMENT, "kind and value are required");
        }
        TakeBan question =
                TakeBan.newBuilder()
                        .setBan(ban)
                        .setNowMillis(System.currentTimeMillis())
                        .setLift(lift)
                        .build();
        return nodes.ask(NodeQuestion.newBuilder().setTakeBan(question).build())
                .understood()
                .refusals()
                .keySet();
    }
}
