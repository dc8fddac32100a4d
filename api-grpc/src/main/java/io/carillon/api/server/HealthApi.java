package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.DescribeNode;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.Node;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc.HealthImplBase;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;

/**
 * The standard health service, which reports whether this node serves clients. The service name
 * {@code live} reports only whether the process responds.
 */
final class HealthApi extends HealthImplBase {
    private static final Set<String> READY = Set.of("", "ready");
    private static final String LIVE = "live";
    private static final Duration WATCH_EVERY = Duration.ofSeconds(1);
    private static final NodeQuestion DESCRIBE =
            NodeQuestion.newBuilder().setDescribeNode(DescribeNode.getDefaultInstance()).build();

    private final NodeFanOut nodes;

    HealthApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> caller) {
        Reply.one(
                caller,
                () -> {
                    ServingStatus status = status(request.getService());
                    if (status == ServingStatus.SERVICE_UNKNOWN) {
                        throw new Refused(
                                Code.NOT_FOUND, "unknown health service; use ready or live");
                    }
                    return response(status);
                });
    }

    @Override
    public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> caller) {
        Reply.many(
                caller,
                stream -> {
                    ServingStatus told = ServingStatus.UNKNOWN;
                    while (true) {
                        ServingStatus status = status(request.getService());
                        if (status != told) {
                            stream.send(response(status));
                            told = status;
                        }
                        Thread.sleep(WATCH_EVERY);
                    }
                });
    }

    private ServingStatus status(String service) throws Refused {
        if (service.equals(LIVE)) {
            return ServingStatus.SERVING;
        }
        if (!READY.contains(service)) {
            return ServingStatus.SERVICE_UNKNOWN;
        }
        Node node = nodes.ask(nodes.self(), DESCRIBE).getNodeDescription().getNode();
        return node.getState() == Node.State.READY
                ? ServingStatus.SERVING
                : ServingStatus.NOT_SERVING;
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
