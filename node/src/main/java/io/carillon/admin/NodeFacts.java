package io.carillon.admin;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import io.carillon.admin.reply.Handlers;
import io.carillon.api.Refused;
import io.carillon.api.between.DescribeNode;
import io.carillon.api.between.DescribeShards;
import io.carillon.api.between.NodeDescription;
import io.carillon.api.v1.DrainNodeRequest;
import io.carillon.api.v1.Listener;
import io.carillon.api.v1.MoveLeaderRequest;
import io.carillon.api.v1.Node;
import io.carillon.api.v1.RemoveNodeRequest;
import io.carillon.api.v1.ResumeNodeRequest;
import io.carillon.api.v1.RetireNodeRequest;
import io.carillon.metadata.FeatureLevel;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import io.carillon.metrics.Readiness;
import io.carillon.release.Version;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Describes this node.
 *
 * @param listeners the open listeners; empty before they open
 */
public record NodeFacts(
        String name,
        String version,
        Path dataDir,
        Readiness readiness,
        BrokerMetrics metrics,
        Supplier<List<Listener>> listeners,
        Consumer<NodeDescription.Builder> details) {

    public void register(Handlers handlers, ClusterAdmin cluster) {
        handlers.on(DescribeNode.class, _ -> describe(cluster));
        handlers.on(DescribeShards.class, _ -> cluster.shards());
        handlers.onCommand(DrainNodeRequest.class, r -> cluster.drain(r.getClientsPerSecond()));
        handlers.onCommand(ResumeNodeRequest.class, _ -> cluster.resume());
        handlers.onCommand(MoveLeaderRequest.class, cluster::moveLeader);
        handlers.onCommand(RetireNodeRequest.class, r -> cluster.retire(r.getUndo()));
        handlers.onCommand(RemoveNodeRequest.class, r -> cluster.remove(r.getNode()));
    }

    /** Describes the node, as part of its cluster. May block. */
    NodeDescription describe(ClusterAdmin steering) throws Refused {
        NodeDescription.Builder description = NodeDescription.newBuilder();
        List<String> reasons = readiness.reasons();
        Runtime runtime = Runtime.getRuntime();
        description
                .getNodeBuilder()
                .setName(name)
                .setVersion(version)
                .setCommit(Version.COMMIT)
                .setFeatureLevel((int) metrics.value(Metric.FEATURE_LEVEL))
                .setMaxFeatureLevel(FeatureLevel.LATEST)
                .setState(reasons.isEmpty() ? Node.State.READY : Node.State.NOT_READY)
                .addAllNotReady(reasons)
                .addAllWarnings(readiness.warnings())
                .setStarted(started())
                .addAllListeners(listeners.get())
                .setConnections(metrics.value(Metric.CLIENTS_CONNECTED))
                .setSessions(metrics.value(Metric.SESSIONS))
                .setMessagesIn(metrics.value(Metric.PUBLISHES_RECEIVED))
                .setMessagesOut(metrics.value(Metric.PUBLISHES_SENT))
                .setHeapBytes(runtime.totalMemory() - runtime.freeMemory())
                .setHeapBytesMax(runtime.maxMemory())
                .setDiskFreeBytes(dataDir.toFile().getUsableSpace())
                .setCpuTime(cpuTime())
                .setProcessors(runtime.availableProcessors());
        steering.describe(description);
        details.accept(description);
        return description.build();
    }

    private static Timestamp started() {
        long millis = ManagementFactory.getRuntimeMXBean().getStartTime();
        return Timestamp.newBuilder()
                .setSeconds(millis / 1_000)
                .setNanos((int) TimeUnit.MILLISECONDS.toNanos(millis % 1_000))
                .build();
    }

    private static Duration cpuTime() {
        java.time.Duration used =
                ProcessHandle.current().info().totalCpuDuration().orElse(java.time.Duration.ZERO);
        return Duration.newBuilder().setSeconds(used.getSeconds()).setNanos(used.getNano()).build();
    }
}
