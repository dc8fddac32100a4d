package io.carillon.check.failover;

import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.MoveLeaderRequest;
import io.carillon.nodes.Nodes;
import io.carillon.testing.HarnessException;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;

/** Spreads the shard leaders through the admin API; automatic balancing takes up to a minute. */
final class LeaderPlacement {
    private static final int RETRY_MILLIS = 250;

    private LeaderPlacement() {}

    /** Retries while a replica is catching up, within the time limit. */
    static void spread(Nodes nodes, int secondsMax) throws InterruptedException {
        ManagedChannel channel =
                NettyChannelBuilder.forTarget("dns:///" + nodes.node(0).adminAddress())
                        .proxyDetector(_ -> null)
                        .usePlaintext()
                        .build();
        var cluster =
                ClusterServiceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(secondsMax, TimeUnit.SECONDS);
        int shards = (int) nodes.node(0).metricOrZero("carillon_shards_held");
        try {
            int shard = 0;
            while (shard < shards) {
                try {
                    cluster.moveLeader(
                            MoveLeaderRequest.newBuilder()
                                    .setShard(shard)
                                    .setNode(nodes.node(shard % nodes.size()).name())
                                    .build());
                    shard++;
                } catch (StatusRuntimeException e) {
                    if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        throw new HarnessException(
                                "cannot move the leader of shard "
                                        + shard
                                        + "; see the nodes' logs",
                                e);
                    }
                    TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }
}
