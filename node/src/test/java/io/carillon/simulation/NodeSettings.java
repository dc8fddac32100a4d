package io.carillon.simulation;

import io.carillon.auth.Access;
import io.carillon.auth.AnonymousAuthenticator;
import io.carillon.auth.Authorizer;
import io.carillon.cluster.replication.SyncPolicy;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.config.auth.AnonymousPolicy;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.connection.ClientLimits;
import io.carillon.session.QueueLimits;
import io.carillon.shard.api.InternalQueues;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.SessionLimits;
import io.carillon.shard.api.ShardSettings;
import java.util.List;
import java.util.Map;

/** The settings of nodes: as shipped where time allows, faster where seeds would take too long. */
final class NodeSettings {
    static final int SHARDS = 4;
    static final int SHARD_LOOPS = 2;
    static final long CONNECT_MILLIS = 4_000;
    static final long GRACE_MILLIS = 3_000;

    /** A load balancer needs a second to notice that a node is not ready. */
    static final long NOTICE_MILLIS = 1_000;

    static final long SHUTDOWN_DELAY_MILLIS = NOTICE_MILLIS + 500;
    private static final long REATTACH_MILLIS = 3_000;

    private NodeSettings() {}

    static NodeSetup setup() {
        return new NodeSetup(
                shards(),
                ClientLimits.DEFAULT.queue(),
                1 << 24,
                new Access(
                        new AnonymousAuthenticator(AnonymousPolicy.TRUE),
                        List.of(),
                        Authorizer.ALLOW_ALL),
                PublishRights.UNCHANGED);
    }

    private static ShardSettings shards() {
        QueueLimits queue = new QueueLimits(100_000, 1 << 24, false, 20);
        // Every offline session is evicted within a second, so faults meet both states.
        SessionLimits sessions =
                new SessionLimits(Long.MAX_VALUE, 0, 65_535, false, () -> 0, 1, Long.MAX_VALUE);
        return new ShardSettings(
                queue,
                true,
                1_000,
                10_000,
                1 << 24,
                100_000,
                REATTACH_MILLIS,
                InternalQueues.of(Map.of()),
                Long.MAX_VALUE,
                sessions);
    }

    static ClientLimits clients(long connectMillis, QueueLimits queue) {
        ClientLimits usual = ClientLimits.DEFAULT;
        return new ClientLimits(
                QoS.EXACTLY_ONCE,
                true,
                true,
                true,
                true,
                true,
                usual.sessionExpirySecondsMax(),
                0,
                usual.receiveMaximum(),
                0,
                0,
                usual.subscriptionsMax(),
                queue,
                usual.outboundBytesMax(),
                2 * connectMillis,
                15_000,
                20,
                usual.slowReaderTimeoutMillis(),
                usual.publishRate(),
                null);
    }

    static RaftSettings raft() {
        return new RaftSettings(
                new SyncPolicy.Always(),
                new RaftSettings.Timing(200, 1_000, 2_000),
                new RaftSettings.Bounds(1 << 20, 4 << 20, 4_000, 20_000),
                new RaftSettings.Retention(300, 200_000, 20_000, 8_000, 1 << 24),
                new RaftSettings.Comparison(2_000, 1 << 30));
    }
}
