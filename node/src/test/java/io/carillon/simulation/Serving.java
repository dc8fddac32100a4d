package io.carillon.simulation;

import io.carillon.cluster.replication.ReplicatedLog;
import io.carillon.delivery.LocalShardDelivery;
import io.carillon.delivery.PoisonTopics;
import io.carillon.delivery.Router;
import io.carillon.loop.ManualLoop;
import io.carillon.mqtt.codec.DecoderLimits;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.ConnectionFactory;
import io.carillon.net.connection.Broker;
import io.carillon.net.connection.ClientFeatures;
import io.carillon.net.connection.ListenerInfo;
import io.carillon.net.connection.RouteBarrier;
import io.carillon.net.loop.EventLoopDeliveries;
import io.carillon.net.loop.EventLoopDelivery;
import io.carillon.net.loop.LoopMemory;
import io.carillon.node.cluster.ClusterCore;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.record.ShardRecord;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.RetainedSource;
import io.carillon.shard.api.RouteAnnouncer;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.retained.AuthorizedRetained;
import io.carillon.storage.StoreView;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamSpec;
import io.carillon.topic.TopicTrie;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The clients' side of one start of a node: its event loop, their connections and the shards. */
public final class Serving {
    public static final ListenerInfo LISTENER =
            new ListenerInfo(
                    "sim", ListenerInfo.Transport.TCP, ListenerInfo.ClientCertificates.NONE);

    final PublishDispatcher dispatcher;
    public final Broker broker;
    public final Shards shards;
    final ShardMetrics metrics = new ShardMetrics();

    private final EmbeddedChannel eventLoop;
    public final ConnectionFactory connections;

    /** What the event loop does when it has its turn. */
    private final ArrayDeque<Runnable> io = new ArrayDeque<>();

    private boolean insideIo;

    /** Without a core, the node is standalone and has no dispatcher. */
    Serving(
            World world,
            @Nullable ClusterCore core,
            ReplicatedLog<ShardRecord> log,
            IntFunction<StoreView> views,
            ManualLoop loop,
            List<ManualLoop> shardLoops) {
        NodeSetup setup = world.setup;
        // A catalog is bound to the shards of one start.
        ShardFeatures features =
                world.features.withStreams(
                        StreamCatalog.of(
                                world.features.streams().all().toArray(StreamSpec[]::new)));
        eventLoop = EmbeddedChannel.builder().ticker(world.ticker).build();
        EventLoopDeliveries deliveryLoops =
                new EventLoopDeliveries(
                        List.of(
                                new EventLoopDelivery(
                                        0,
                                        eventLoop.eventLoop(),
                                        1 << 20,
                                        new LoopMemory(
                                                setup.cleanQueuesBytesMax(),
                                                Long.MAX_VALUE,
                                                Long.MAX_VALUE))));
        AtomicReference<ShardRouter> publisher = new AtomicReference<>();
        AtomicReference<Shards> all = new AtomicReference<>();
        RetainedSource retained = core == null ? null : core.retained(all::get);
        TopicTrie trie = core == null ? new TopicTrie() : core.routes().trie();
        shards =
                Shards.of(
                        NodeSettings.SHARDS,
                        shardLoops,
                        1,
                        log,
                        views,
                        trie,
                        core == null ? RouteAnnouncer.NONE : core.routes(),
                        publisher::get,
                        retained,
                        setup.rights(),
                        world.clock,
                        setup.shards().with(features),
                        metrics);
        all.set(shards);
        List<DeliveryLoop> local =
                deliveryLoops.deliveryLoops().stream().map(this::fromOtherLoops).toList();
        List<DeliveryLoop> eventLoops = core == null ? local : core.deduplicating(local);
        AtomicReference<PublishDispatcher> ways = new AtomicReference<>();
        if (core != null) {
            loop.execute(() -> ways.set(core.serve(shards, eventLoops, publisher::get)));
            loop.runUntilIdle();
        }
        dispatcher = ways.get();
        Router router =
                new Router(
                        trie,
                        eventLoops,
                        core == null ? new LocalShardDelivery(1, shards) : dispatcher,
                        features);
        publisher.set(core == null ? router : core.shardRouter(router));
        broker =
                new Broker(
                        NodeSettings.clients(world.connectMillis, setup.cleanQueue()),
                        DecoderLimits.DEFAULT,
                        deliveryLoops,
                        trie,
                        core == null ? router : core.messages(),
                        core == null ? shards : core.sessions(),
                        core == null ? RouteBarrier.ALONE : core.routes()::await,
                        List.of(
                                new AuthorizedRetained(
                                        retained == null ? shards : retained, setup.rights())),
                        setup.access(),
                        new PoisonTopics(false, InstantSource.fixed(Instant.EPOCH)),
                        world.clock,
                        new ClientFeatures(List.of(), QoS.AT_MOST_ONCE, features));
        connections = new ConnectionFactory(broker);
    }

    /** The event loop takes what comes from elsewhere when it has its turn. */
    private DeliveryLoop fromOtherLoops(DeliveryLoop deliveryLoop) {
        return (publication, targets, receipt) -> {
            if (insideIo) {
                deliveryLoop.deliver(publication, targets, receipt);
            } else {
                io.add(() -> deliveryLoop.deliver(publication, targets, receipt));
            }
        };
    }

    /** A channel of a client that has connected. */
    SimChannel accept() {
        SimChannel channel = new SimChannel(eventLoop);
        later(() -> channel.pipeline().addLast(connections.newConnection(LISTENER)));
        return channel;
    }

    /** A channel on the event loop, with an empty pipeline. */
    public EmbeddedChannel newChannel() {
        return new SimChannel(eventLoop);
    }

    /** Something happens to a client's connection. */
    public void later(Runnable event) {
        io.add(event);
    }

    void sendAway(String reason, int max) {
        if (connections.openConnections() > 0) {
            io.add(() -> connections.close(max, ReasonCode.USE_ANOTHER_SERVER, reason));
        }
    }

    void messagesMissed() {
        io.add(connections::messagesMissed);
    }

    void runTurn() {
        insideIo = true;
        try {
            for (int waiting = io.size(); waiting > 0; waiting--) {
                io.remove().run();
            }
            eventLoop.runPendingTasks();
        } finally {
            insideIo = false;
        }
    }
}
