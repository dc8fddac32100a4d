package io.carillon.simulation;

import io.carillon.auth.Access;
import io.carillon.auth.AnonymousAuthenticator;
import io.carillon.auth.Authorizer;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.config.auth.AnonymousPolicy;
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
import io.carillon.net.loop.EventLoopDeliveries;
import io.carillon.net.loop.EventLoopDelivery;
import io.carillon.net.loop.LoopMemory;
import io.carillon.node.cluster.ClusterCore;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.record.ShardRecord;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.RetainedSource;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.shard.api.ShardRouter;
import io.carillon.topic.TopicTrie;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The clients' side of one start of a node: its event loop, their connections and the shards. */
final class Serving {
    private static final ListenerInfo LISTENER =
            new ListenerInfo(
                    "sim", ListenerInfo.Transport.TCP, ListenerInfo.ClientCertificates.NONE);

    final PublishDispatcher dispatcher;
    final Shards shards;
    final ShardMetrics metrics = new ShardMetrics();

    private final EmbeddedChannel eventLoop;
    private final ConnectionFactory connections;

    /** What the event loop does when it has its turn. */
    private final ArrayDeque<Runnable> io = new ArrayDeque<>();

    private boolean insideIo;

    Serving(
            World world,
            ClusterCore core,
            RaftLog<ShardRecord> log,
            ManualLoop loop,
            List<ManualLoop> shardLoops) {
        eventLoop = EmbeddedChannel.builder().ticker(world.ticker).build();
        EventLoopDeliveries deliveryLoops =
                new EventLoopDeliveries(
                        List.of(
                                new EventLoopDelivery(
                                        0,
                                        eventLoop.eventLoop(),
                                        1 << 20,
                                        new LoopMemory(1 << 24, Long.MAX_VALUE, Long.MAX_VALUE))));
        AtomicReference<ShardRouter> publisher = new AtomicReference<>();
        AtomicReference<Shards> all = new AtomicReference<>();
        RetainedSource retained = core.retained(all::get);
        TopicTrie trie = core.routes().trie();
        shards =
                Shards.of(
                        NodeSettings.SHARDS,
                        shardLoops,
                        1,
                        log,
                        shard -> log.view(new ShardId(shard)),
                        trie,
                        core.routes(),
                        publisher::get,
                        retained,
                        PublishRights.UNCHANGED,
                        world.clock,
                        NodeSettings.shards().with(world.features),
                        metrics);
        all.set(shards);
        List<DeliveryLoop> eventLoops =
                core.deduplicating(
                        deliveryLoops.deliveryLoops().stream().map(this::fromOtherLoops).toList());
        AtomicReference<PublishDispatcher> ways = new AtomicReference<>();
        loop.execute(() -> ways.set(core.serve(shards, eventLoops, publisher::get)));
        loop.runUntilIdle();
        dispatcher = ways.get();
        Router router = new Router(trie, eventLoops, dispatcher, world.features);
        publisher.set(core.shardRouter(router));
        connections =
                new ConnectionFactory(
                        new Broker(
                                NodeSettings.clients(world.connectMillis),
                                DecoderLimits.DEFAULT,
                                deliveryLoops,
                                trie,
                                core.messages(),
                                core.sessions(),
                                core.routes()::await,
                                List.of(retained),
                                new Access(
                                        new AnonymousAuthenticator(AnonymousPolicy.TRUE),
                                        List.of(),
                                        Authorizer.ALLOW_ALL),
                                new PoisonTopics(false, InstantSource.fixed(Instant.EPOCH)),
                                world.clock,
                                new ClientFeatures(List.of(), QoS.AT_MOST_ONCE, world.features)));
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

    /** Something happens to a client's connection. */
    void later(Runnable event) {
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
