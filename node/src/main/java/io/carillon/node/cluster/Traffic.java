package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.protocol.LiveIncarnations;
import io.carillon.cluster.protocol.Starts;
import io.carillon.loop.Loop;
import io.carillon.node.cluster.leaders.LeaderTable;
import io.carillon.node.cluster.lease.DeliveryGate;
import io.carillon.node.cluster.messaging.CoreHost;
import io.carillon.node.cluster.messaging.LocateProtocol;
import io.carillon.peers.Peers;
import io.carillon.peers.publish.LocalSharedMembers;
import io.carillon.peers.publish.PeerPublishReceiver;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.publish.SharedDeduplication;
import io.carillon.peers.retained.RetainedAnswers;
import io.carillon.peers.route.Routes;
import io.carillon.peers.session.ClusterSessions;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.ShardRouter;
import io.carillon.topic.DeliveryLoops;
import java.util.List;
import java.util.function.Supplier;

/** The parts that carry clients' messages and sessions between nodes. */
record Traffic(
        Shards shards,
        PublishDispatcher dispatcher,
        ClusterSessions sessions,
        ServingGate serving,
        DeliveryGate deliveryGate) {
    /** On the cluster loop. */
    static Traffic of(
            CoreSettings settings,
            CoreHost host,
            Peers sender,
            DeliveryLoops deliveryLoops,
            Routes routes,
            LeaderTable leaders,
            Shards shards,
            List<? extends DeliveryLoop> eventLoops,
            Supplier<ShardRouter> publisher,
            Starts starts,
            SharedDeduplication sharedDeduplication) {
        Loop loop = host.loop();

        LocalSharedMembers members =
                new LocalSharedMembers(
                        routes.trie(),
                        eventLoops,
                        publisher,
                        sharedDeduplication,
                        settings.source());
        PublishDispatcher dispatcher =
                new PublishDispatcher(
                        loop,
                        deliveryLoops,
                        shards,
                        sender,
                        leaders,
                        publisher,
                        starts,
                        members,
                        new LocateProtocol(host, leaders, shards, routes.trie(), deliveryLoops),
                        new PublishDispatcher.Settings(
                                settings.congestedBytes(),
                                settings.waitingBytesMax(),
                                settings.source()));
        DeliveryGate deliveryGate = new DeliveryGate(loop, settings.waitingBytesMax());
        PeerPublishReceiver receiver =
                new PeerPublishReceiver(
                        loop,
                        deliveryLoops,
                        routes.trie(),
                        eventLoops,
                        shards,
                        sender,
                        members,
                        routes::retainedBy,
                        deliveryGate);
        ClusterSessions sessions =
                new ClusterSessions(
                        sender,
                        leaders,
                        shards,
                        loop,
                        settings.connectMillis(),
                        LiveIncarnations.firstConnection(settings.source()));
        RetainedAnswers retained = new RetainedAnswers(loop, shards, sender, leaders);
        new PeerTrafficHandler(host.log(), dispatcher, receiver, sessions, retained)
                .register(host.loop(), host.ends().dispatcher());
        return new Traffic(
                shards,
                dispatcher,
                sessions,
                new ServingGate(sessions, dispatcher, new PauseDetector(host.monotonicMillis())),
                deliveryGate);
    }

    /** The node is not there any more; the result is for when it acts on nothing of before. */
    Runnable gone(NodeId node) {
        dispatcher.gone(node);
        deliveryGate.forget(node);
        return sessions.lost(node);
    }

    /**
     * The node had taken this one for gone: what it was told before, it does not answer any more.
     */
    void forgottenBy(NodeId node) {
        dispatcher.gone(node);
        deliveryGate.forget(node);
        sessions.forgottenBy(node);
    }
}
