package io.carillon.simulation.matrix;

import io.carillon.auth.DelayedAuthorizer;
import io.carillon.config.node.WorkQueueConfig;
import io.carillon.session.QueueLimits;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeclaredQueues;
import io.carillon.shard.api.DelaySettings;
import io.carillon.shard.api.InternalQueues;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.SessionLimits;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.api.SharedSettings;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.simulation.NodeSetup;
import io.carillon.simulation.Testbed;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamSpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The configuration of a cell's nodes. Only the receiver has small limits. */
final class CellSettings {
    /** The name of the work queue, sink, bridge or shared group. */
    static final String NAME = "orders";

    static final int CAPACITY = 3;

    static final long OFFLINE_TIMEOUT_MILLIS = 2_000;

    private static final QueueLimits LARGE = new QueueLimits(1_000, 1 << 20, false, 20);

    private CellSettings() {}

    static NodeSetup of(Cell cell, SwitchableAcl acl, BooleanSupplier presence) {
        long capacityBytes = CAPACITY * (payloadBytes(cell) + 90L);
        QueueLimits small =
                new QueueLimits(
                        cell.condition().limitsCount() ? CAPACITY : LARGE.messagesMax(),
                        cell.condition() == Condition.FULL_BY_BYTES
                                ? capacityBytes
                                : LARGE.bytesMax(),
                        false,
                        LARGE.inflightMax());
        QueueLimits clients =
                new QueueLimits(
                        LARGE.messagesMax(),
                        LARGE.bytesMax(),
                        false,
                        LARGE.inflightMax(),
                        LARGE.inflightMax(),
                        List.of(
                                new QueueLimits.ClientClass(
                                        Set.of(Fixture.RECEIVER),
                                        Set.of(),
                                        cell.receiver().isProtected()
                                                ? small.with(
                                                        new QueueLimits.Overflow(
                                                                false, false, true))
                                                : small),
                                new QueueLimits.ClientClass(
                                        Set.of(Fixture.BACKEND),
                                        Set.of(),
                                        new QueueLimits(
                                                        CAPACITY,
                                                        LARGE.bytesMax(),
                                                        false,
                                                        LARGE.inflightMax())
                                                .with(
                                                        new QueueLimits.Overflow(
                                                                false, false, true)))));
        QueueLimits retained = cell.receiver() == Receiver.RETAINED_STORE ? small : LARGE;
        long memoryBytes =
                cell.condition() == Condition.FULL_BY_MEMORY
                                || cell.condition() == Condition.BROADCAST_OVERLOAD
                        ? capacityBytes
                        : 1 << 24;
        String internalId =
                cell.receiver().kind == QueueKind.SINK
                        ? SinkSession.clientId(NAME, 0)
                        : QueueKind.BRIDGE.clientId(NAME);
        // Every offline session is evicted within a second.
        SessionLimits sessions =
                new SessionLimits(Long.MAX_VALUE, 0, 65_535, false, () -> 0, 1, Long.MAX_VALUE);
        ShardSettings shards =
                new ShardSettings(
                        clients,
                        true,
                        100,
                        retained.messagesMax(),
                        retained.bytesMax(),
                        100_000,
                        cell.clustered() ? 3_000 : 0,
                        InternalQueues.of(Map.of(internalId, small)),
                        memoryBytes,
                        sessions,
                        features(cell, small, presence).withStreams(streams(cell)));
        return new NodeSetup(
                shards,
                clients,
                memoryBytes,
                SwitchableAcl.access(new DelayedAuthorizer(acl)),
                acl);
    }

    private static ShardFeatures features(Cell cell, QueueLimits limits, BooleanSupplier presence) {
        WorkQueueConfig queue =
                new WorkQueueConfig(
                        NAME,
                        cell.entry().filter(),
                        WorkQueueConfig.Strategy.ROUND_ROBIN,
                        4,
                        600_000,
                        5,
                        (int) limits.messagesMax(),
                        limits.bytesMax(),
                        new WorkQueueConfig.Retry(0, 1_000),
                        WorkQueueConfig.WhenFull.REJECT,
                        null);
        return new ShardFeatures(
                        new DelaySettings(true, () -> true, 60, 1_000, 1 << 20, 1 << 20),
                        presence,
                        cell.entry() == Entry.SPARKPLUG,
                        new SharedSettings(
                                1_000,
                                cell.entry() == Entry.HANDOVER_ON_TIMEOUT
                                        ? OFFLINE_TIMEOUT_MILLIS
                                        : 0),
                        cell.receiver() == Receiver.WORK_QUEUE
                                ? DeclaredQueues.of(WorkQueueSpec.of(queue, CellSettings::shardOf))
                                : DeclaredQueues.of(),
                        _ -> true,
                        cell.condition() == Condition.RESERVE_FULL ? payloadBytes(cell) : 1 << 20)
                .withProvenance(
                        new Provenance(
                                cell.hasProvenance() ? List.of(cell.entry().filter()) : List.of(),
                                InstantSource.fixed(Instant.EPOCH)));
    }

    private static StreamCatalog streams(Cell cell) {
        return cell.receiver() == Receiver.STREAM
                ? StreamCatalog.of(
                        new StreamSpec(
                                StreamDestination.STREAM, cell.entry().filter(), 0, 1 << 20, 0))
                : StreamCatalog.of();
    }

    /** A presence event has about 200 bytes. From 1 KiB on, a pending broadcast stays on disk. */
    static int payloadBytes(Cell cell) {
        return cell.condition() == Condition.FULL_BY_MEMORY && cell.entry() != Entry.PRESENCE
                ? 2_000
                : 200;
    }

    static int shardOf(String key) {
        return Shards.number(key, Testbed.SHARDS);
    }

    static int receiverShard(Receiver receiver) {
        if (receiver.kind == null) {
            return shardOf("data/" + (Source.MESSAGES - 1));
        }
        return shardOf(
                receiver.kind == QueueKind.SINK
                        ? SinkSession.clientId(NAME, 0)
                        : receiver.kind.clientId(NAME));
    }
}
