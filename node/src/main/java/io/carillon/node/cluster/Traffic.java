package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import io.carillon.peers.Starts;
import io.carillon.peers.publish.MembersHere;
import io.carillon.peers.publish.PeerPublishReceiver;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.publish.SharedDeduplication;
import io.carillon.peers.retained.RetainedAnswers;
import io.carillon.peers.route.Routes;
import io.carillon.peers.session.ClusterSessions;
import io.carillon.shard.DeliveryLoop;
import io.carillon.shard.ShardRouter;
import io.carillon.shard.Shards;
import io.carillon.topic.DeliveryLoops;
import java.util.List;
import java.util.function.Supplier;

/** What clients' messages and sessions go through on their way between nodes. */
record Traffic(
        Shards shards,
        PublishDispatcher dispatcher,
        ClusterSessions sessions,
        Serving serving,
        DeliveryGate deliveryGate) {
    /** On the cluster loop. */
    static Traffic of(
            CoreSettings settings,
            CoreHost host,
            DeliveryLoops lanes,
            Routes routes,
            LeaderBook leaders,
            Shards shards,
            List<? extends DeliveryLoop> eventLoops,
            Supplier<ShardRouter> publisher,
            Starts starts,
            SharedDeduplication sharedDeduplication) {
        Loop loop = host.loop();
        PeerSender sender = host.ends().sender();
        MembersHere members =
                new MembersHere(
                        routes.trie(),
                        eventLoops,
                        publisher,
                        sharedDeduplication,
                        settings.source());
        PublishDispatcher dispatcher =
                new PublishDispatcher(
                        loop,
                        lanes,
                        shards,
                        sender,
                        leaders,
                        publisher,
                        starts,
                        members,
                        new PublishDispatcher.Settings(
                                settings.congestedBytes(),
                                settings.waitingBytesMax(),
                                settings.source()));
        DeliveryGate deliveryGate = new DeliveryGate(loop, settings.waitingBytesMax());
        PeerPublishReceiver receiver =
                new PeerPublishReceiver(
                        loop,
                        lanes,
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
                .at(host.ends().dispatcher());
        return new Traffic(
                shards, dispatcher, sessions, new Serving(sessions, dispatcher), deliveryGate);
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
