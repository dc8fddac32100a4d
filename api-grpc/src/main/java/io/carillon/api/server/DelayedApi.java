package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.DelayedPage;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.v1.CancelDelayedRequest;
import io.carillon.api.v1.CancelDelayedResponse;
import io.carillon.api.v1.DelayedMessage;
import io.carillon.api.v1.DelayedServiceGrpc;
import io.carillon.api.v1.ListDelayedRequest;
import io.carillon.api.v1.ListDelayedResponse;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;

/** Lists and cancels delayed messages. */
final class DelayedApi extends DelayedServiceGrpc.DelayedServiceImplBase {
    private final NodeFanOut nodes;

    DelayedApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void listDelayed(
            ListDelayedRequest request, StreamObserver<ListDelayedResponse> caller) {
        Reply.one(caller, () -> list(request));
    }

    private ListDelayedResponse list(ListDelayedRequest request) throws Refused {
        int size = MergedPage.size(request.getPageSize());
        NodeFanOut.Said said =
                nodes.ask(request.toBuilder().setPageSize(size).build()).understood();
        MergedPage<DelayedMessage> all =
                new MergedPage<>(Comparator.comparing(DelayedMessage::getId));
        for (NodeAnswer answer : said.answers().values()) {
            DelayedPage part = answer.getDelayed();
            all.add(part.getMessagesList(), part.getMore(), part.getCoverage());
        }
        List<DelayedMessage> page = all.page(size, DelayedMessage::getSerializedSize);
        return ListDelayedResponse.newBuilder()
                .addAllMessages(page)
                .setNextPageToken(all.hasMore() ? page.getLast().getId() : "")
                .addAllMissingNodes(said.refusals().keySet())
                .addAllMissingShards(all.missingShards())
                .build();
    }

    @Override
    public void cancelDelayed(
            CancelDelayedRequest request, StreamObserver<CancelDelayedResponse> caller) {
        Reply.one(
                caller,
                () -> {
                    nodes.askLeader(
                            request,
                            new Refused(
                                    Code.UNAVAILABLE,
                                    "the message's shard has no leader; try again, and check carillonctl cluster status"));
                    return CancelDelayedResponse.getDefaultInstance();
                });
    }
}
