package io.carillon.api.server;

import io.carillon.api.v1.DiagnosisServiceGrpc.DiagnosisServiceImplBase;
import io.carillon.api.v1.ExplainRequest;
import io.carillon.api.v1.Explanation;
import io.carillon.api.v1.TopFrame;
import io.carillon.api.v1.TopRequest;
import io.carillon.api.v1.TraceEvent;
import io.carillon.api.v1.TraceRequest;
import io.grpc.stub.StreamObserver;

/** The calls for explain, trace and top. */
final class DiagnosisApi extends DiagnosisServiceImplBase {
    private final NodeFanOut nodes;

    DiagnosisApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void explain(ExplainRequest request, StreamObserver<Explanation> caller) {
        Reply.one(
                caller,
                () -> new MessageExplanation(request, NodePaths.of(request, nodes)).explain());
    }

    @Override
    public void trace(TraceRequest request, StreamObserver<TraceEvent> caller) {
        Reply.many(caller, sink -> new Tracing(nodes, request, sink).run());
    }

    @Override
    public void top(TopRequest request, StreamObserver<TopFrame> caller) {
        Reply.many(caller, sink -> new Top(nodes, request).run(sink));
    }
}
