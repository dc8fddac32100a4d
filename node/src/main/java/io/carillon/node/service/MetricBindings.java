package io.carillon.node.service;

import io.carillon.cluster.replication.LogStats;
import io.carillon.config.MemoryBudget;
import io.carillon.loop.Loop;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.DurationTable;
import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.MetricTable;
import io.carillon.net.ConnectionFactory;
import io.carillon.net.listen.channel.ListenCounts;
import io.carillon.net.loop.EventLoopDeliveries;
import io.carillon.net.loop.NetCount;
import io.carillon.node.core.Core;
import io.carillon.node.deployment.Deployment;
import io.carillon.node.telemetry.TrafficMetrics;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.timing.Durations;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.util.internal.PlatformDependent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds each metric of the node to its counter. */
public final class MetricBindings {
    private static final Map<Metric, NetCount> NET =
            Map.ofEntries(
                    Map.entry(Metric.CONNECTIONS_OPENED, NetCount.CONNECTIONS_OPENED),
                    Map.entry(Metric.CONNECTS_ACCEPTED, NetCount.CONNECTS_ACCEPTED),
                    Map.entry(Metric.CONNECTS_REFUSED, NetCount.CONNECTS_REFUSED),
                    Map.entry(Metric.CONNECTS_UNAVAILABLE, NetCount.CONNECTS_UNAVAILABLE),
                    Map.entry(Metric.CONNECT_TIMEOUTS, NetCount.CONNECT_TIMEOUTS),
                    Map.entry(Metric.SUBSCRIPTIONS_AUTOMATIC, NetCount.AUTO_SUBSCRIPTIONS),
                    Map.entry(Metric.DELAYED_INVALID, NetCount.DELAYS_INVALID),
                    Map.entry(Metric.TAKEOVERS, NetCount.TAKEOVERS),
                    Map.entry(Metric.KEEP_ALIVE_TIMEOUTS, NetCount.KEEP_ALIVE_TIMEOUTS),
                    Map.entry(Metric.PROOFS_EXPIRED, NetCount.PROOFS_EXPIRED),
                    Map.entry(Metric.PROTOCOL_ERRORS, NetCount.PROTOCOL_ERRORS),
                    Map.entry(Metric.UNFINISHED_PACKETS, NetCount.UNFINISHED_PACKETS),
                    Map.entry(Metric.SLOW_READERS, NetCount.SLOW_READERS_DISCONNECTED),
                    Map.entry(Metric.BYTES_RECEIVED, NetCount.BYTES_RECEIVED),
                    Map.entry(Metric.BYTES_SENT, NetCount.BYTES_SENT),
                    Map.entry(Metric.PUBLISHES_NOT_AUTHORIZED, NetCount.PUBLISHES_NOT_AUTHORIZED),
                    Map.entry(Metric.PUBLISHERS_PAUSED, NetCount.PUBLISHERS_PAUSED),
                    Map.entry(Metric.PUBLISHERS_THROTTLED, NetCount.PUBLISHERS_THROTTLED),
                    Map.entry(
                            Metric.SUBSCRIPTIONS_NOT_AUTHORIZED,
                            NetCount.SUBSCRIPTIONS_NOT_AUTHORIZED),
                    Map.entry(Metric.DROPPED_POISON_TOPIC, NetCount.DROPPED_POISON_TOPIC),
                    Map.entry(Metric.IN_FLIGHT_TRANSIENT, NetCount.IN_FLIGHT));

    private MetricBindings() {}

    static BrokerMetrics.Builder of(
            Core core, ConnectionFactory connections, ListenCounts listening) {
        EventLoopDeliveries deliveryLoops = core.deliveryLoops();
        ShardMetrics shards = core.shardMetrics();
        BrokerMetrics.Builder metrics = BrokerMetrics.builder();
        NET.forEach((metric, count) -> metrics.read(metric, () -> deliveryLoops.count(count)));
        traffic(metrics, new TrafficMetrics(deliveryLoops));

        listening(metrics, listening);
        shards(metrics, shards);
        log(metrics, core.deployment());
        core.deployment().count(metrics);
        LongSupplier clients =
                () ->
                        deliveryLoops.count(NetCount.CONNECTS_ACCEPTED)
                                - deliveryLoops.count(NetCount.CLIENTS_GONE);
        return metrics.read(Metric.CONNECTIONS, connections::openConnections)
                .read(Metric.SPARKPLUG_CERTIFICATES, core.router()::certificates)
                .read(
                        Metric.SHARED_REASSIGNED,
                        () ->
                                deliveryLoops.count(NetCount.SHARED_REASSIGNED)
                                        + shards.sharedReassigned.sum())
                .read(
                        Metric.STREAM_READERS_OVERTAKEN,
                        () ->
                                deliveryLoops.count(NetCount.READERS_OVERTAKEN)
                                        + shards.readersOvertaken.sum())
                .read(
                        Metric.DROPPED_TOO_LARGE,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_TOO_LARGE)
                                        + shards.replayTooLarge.sum())
                .read(Metric.CLIENTS_CONNECTED, clients)
                .read(
                        Metric.DROPPED_SLOW_READER,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_SLOW_READER)
                                        + shards.droppedSlowReader.sum())
                .read(
                        Metric.DROPPED_NOT_ALLOWED,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_NOT_ALLOWED)
                                        + shards.queues.withheldDropped.sum())
                .read(
                        Metric.ACL_FILTERED,
                        () -> deliveryLoops.count(NetCount.FILTERED) + shards.queues.filtered.sum())
                .read(
                        Metric.DROPPED_QUEUE_FULL,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_QUEUE_FULL)
                                        + shards.queueFull.sum()
                                        + shards.sinkFull.sum())
                .read(
                        Metric.QUEUE_OVERFLOW,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_QUEUE_FULL)
                                        + shards.queueFull.sum())
                .read(
                        Metric.DROPPED_EXPIRED,
                        () ->
                                deliveryLoops.count(NetCount.DROPPED_EXPIRED)
                                        + shards.droppedExpired.sum())
                .read(
                        Metric.SUBSCRIPTIONS_NOT_SUPPORTED,
                        () ->
                                deliveryLoops.count(NetCount.SUBSCRIPTIONS_NOT_SUPPORTED)
                                        + shards.subscriptionsTooLong.sum())
                .read(
                        Metric.SUBSCRIPTIONS_TOO_MANY,
                        () ->
                                deliveryLoops.count(NetCount.SUBSCRIPTIONS_TOO_MANY)
                                        + shards.subscriptionsTooMany.sum())
                .read(
                        Metric.CLOCK_AHEAD,
                        () ->
                                (core.environment().wallClock().millis() - core.time().millis())
                                        / 1_000)
                .read(
                        Metric.SUBSCRIPTIONS,
                        () ->
                                core.trie().subscriptionCount()
                                        + core.shardMetrics().subscriptionsEvicted.get())
                .read(Metric.SUBSCRIPTIONS_SHARED, core.trie()::sharedSubscriptionCount)
                .read(Metric.LOOP_PENDING, core.shardLoops()::pending)
                .read(Metric.LOOP_FAILURES, core.shardLoops()::failures);
    }

    public static List<MetricTable> tables(
            EventLoopDeliveries deliveryLoops,
            ShardMetrics shards,
            Stream<? extends Loop> loops,
            Supplier<LogStats> log,
            Supplier<Map<String, List<Durations>>> loopDelays) {
        TrafficMetrics traffic = new TrafficMetrics(deliveryLoops);
        Map<String, Loop> loopsByName = loops.collect(Collectors.toMap(Loop::name, loop -> loop));
        return List.of(
                new MeterTable<>("loop", () -> loopsByName)
                        .withSeconds(
                                "loop.longest.task.seconds",
                                "Longest task of a shard loop or link thread in the last one to two minutes",
                                Loop::longestTaskNanos),
                new MeterTable<>("outcome", shards.queues::leftByLabel)
                        .with(
                                Metric.Kind.COUNTER,
                                "queue.left",
                                "Messages that left a stored queue: delivered, expired, moved, purged, or dropped with a cause",
                                LongAdder::sum),
                traffic.packets(),
                traffic.publishes(),
                new DurationTable(
                        "delivery.seconds",
                        "Delivery latency from a message's arrival until it is written to a connected subscriber on"
                                + " this node, from any node; sampled 1 in 64",
                        deliveryLoops::deliveries),
                new DurationTable(
                        "acknowledgement.seconds",
                        "Acknowledgement latency from the arrival of a QoS 1 or 2 message to PUBACK or PUBREC;"
                                + " sampled 1 in 64",
                        deliveryLoops::acknowledgements),
                new DurationTable(
                        "commit.seconds",
                        "Commit latency from appending a record until it is durable, on a quorum of replicas in a"
                                + " cluster; sampled one at a time per shard",
                        () -> List.of(shards.commits)),
                new DurationTable(
                        "log.sync.seconds",
                        "Disk sync (fsync) latency",
                        () -> List.of(log.get().syncs())),
                new DurationTable(
                        "loop.delay.seconds",
                        "Event loop delay: how long a task waits to run, sampled once a second",
                        "loop",
                        loopDelays));
    }

    private static void traffic(BrokerMetrics.Builder metrics, TrafficMetrics traffic) {
        metrics.read(Metric.PACKETS_RECEIVED, traffic::packetsReceived)
                .read(Metric.PACKETS_SENT, traffic::packetsSent)
                .read(Metric.PUBLISHES_RECEIVED, traffic::publishesReceived)
                .read(Metric.PUBLISHES_SENT, traffic::publishesSent)
                .read(Metric.PUBLISH_BYTES_RECEIVED, traffic.deliveryLoops()::payloadBytesReceived)
                .read(Metric.PUBLISH_BYTES_SENT, traffic.deliveryLoops()::payloadBytesSent);
    }

    /** The network buffers of the whole process. */
    public static void buffers(BrokerMetrics.Builder metrics) {
        metrics.read(Metric.BUFFERS_MAX, PlatformDependent::maxDirectMemory);
        if (ByteBufAllocator.DEFAULT instanceof ByteBufAllocatorMetricProvider provider) {
            metrics.read(Metric.BUFFERS_DIRECT, () -> provider.metric().usedDirectMemory())
                    .read(Metric.BUFFERS_HEAP, () -> provider.metric().usedHeapMemory());
        }
    }

    static void memory(BrokerMetrics.Builder metrics, MemoryBudget memory) {
        metrics.read(Metric.MEMORY_HEAP, memory::heapBytes)
                .read(Metric.MEMORY_BUFFERS, memory::bufferBytes)
                .read(Metric.MEMORY_BLOCK_CACHE, memory::blockCacheBytes)
                .read(Metric.MEMORY_WRITE_BUFFERS, memory::writeBufferBytes)
                .read(Metric.MEMORY_OTHER, memory::otherBytes);
    }

    private static void listening(BrokerMetrics.Builder metrics, ListenCounts counts) {
        metrics.read(Metric.CONNECTIONS_OVER_LIMIT, counts.refusals()::sum)
                .read(Metric.CONNECTIONS_OVER_RATE, counts.overRate()::sum)
                .read(Metric.ACCEPT_FAILURES, counts.acceptFailures()::sum)
                .read(Metric.TLS_FAILURES, counts.tlsFailures()::sum)
                .read(Metric.WEBSOCKET_REFUSALS, counts.webSocketRefusals()::sum)
                .read(Metric.PROXY_REFUSALS, counts.proxyRefusals()::sum);
    }

    private static void shards(BrokerMetrics.Builder metrics, ShardMetrics shards) {
        metrics.read(Metric.SESSIONS, shards.sessions::get)
                .read(Metric.QUEUE_WITHHELD, shards.queues.withheld::sum)
                .read(Metric.QUEUE_ENTERED, shards.queues.entered::sum)
                .read(Metric.SESSIONS_CONNECTED, shards.sessionsOnline::get)
                .read(Metric.SESSIONS_EVICTED, shards.sessionsEvicted::get)
                .read(Metric.SESSION_LOADS, shards.sessionLoads::sum)
                .read(Metric.BROADCASTS_PENDING, shards.broadcastsPending::get)
                .read(Metric.BROADCASTS_DROPPED, shards.broadcastDrops::count)
                .read(Metric.SESSIONS_BYTES, shards.sessionBytes::get)
                .read(Metric.SESSIONS_REFUSED, shards.sessionsRefused::sum)
                .read(Metric.SESSIONS_EXPIRED, shards.sessionsExpired::sum)
                .read(Metric.SESSIONS_DISPLACED, shards.sessionsDisplaced::sum)
                .read(Metric.QUEUED, shards.queued::sum)
                .read(Metric.QUEUE_MESSAGES, shards.queuedMessages::get)
                .read(Metric.QUEUE_BYTES, shards.queuedBytes::get)
                .read(Metric.QUEUE_OLDEST, () -> shards.longestWaitMillis() / 1_000)
                .read(Metric.IN_FLIGHT_DURABLE, shards.inFlight::get)
                .read(Metric.SUBSCRIPTIONS_BY_API, shards.subscriptionsAdded::sum)
                .read(Metric.DELAYED_MESSAGES, shards.delayedMessages::get)
                .read(Metric.DELAYED_BYTES, shards.delayedBytes::get)
                .read(Metric.DELAYED_PUBLISHED, shards.delayedPublished::sum)
                .read(Metric.DELAYED_OVER_LIMIT, shards.delayedOverLimit::sum)
                .read(Metric.DELAYED_NOT_AUTHORIZED, shards.delayedNotAuthorized::sum)
                .read(Metric.HANDOVER_MESSAGES, shards.handoverMessages::get)
                .read(Metric.OUTBOX_MESSAGES, shards.outboxMessages::get)
                .read(Metric.PRESENCE_EVENTS, shards.presenceEvents::sum)
                .read(Metric.WORK_QUEUE_REJECTED, shards.jobsRejected::sum)
                .read(Metric.STREAM_DROPPED, shards.streamDropped::sum)
                .read(Metric.QUEUE_RESERVE_USED, shards.reserveUsed::sum)
                .read(Metric.WILLS, shards.wills::sum)
                .read(Metric.DROPPED_OFFLINE, shards.droppedOffline::sum)
                .read(Metric.PUBLISHES_DUPLICATE, shards.duplicates::sum)
                .read(Metric.PUBLISHES_REFUSED, shards.refused::sum)
                .read(Metric.RETAINED_MESSAGES, shards.retainedMessages::get)
                .read(Metric.RETAINED_BYTES, shards.retainedBytes::get);
    }

    private static void log(BrokerMetrics.Builder metrics, Deployment log) {
        metrics.read(Metric.LOG_COMMITTED, () -> log.logStats().committedRecords())
                .read(Metric.RAFT_ENTRIES, () -> log.logStats().committedEntries())
                .read(Metric.LOG_SYNCS, () -> log.logStats().syncs().read().count())
                .read(Metric.LOG_UNCOMMITTED_BYTES, () -> log.logStats().uncommittedBytes());
    }
}
