package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.interest.InFlightWork;
import io.carillon.cluster.messaging.Lane;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.cluster.messaging.PeerMessageType;
import io.carillon.cluster.protocol.BrokenLinks;
import io.carillon.cluster.protocol.LiveIncarnations;
import io.carillon.cluster.protocol.Starts;
import io.carillon.loop.Loop;
import io.carillon.peers.CoreHost;
import io.carillon.peers.LaneId;
import io.carillon.peers.Peers;
import io.carillon.peers.ShardLeaders;
import io.carillon.peers.leaders.LaneLeaders;
import io.carillon.peers.leaders.LeaderTable;
import io.carillon.peers.lease.DeliveryGate;
import io.carillon.peers.lease.PauseDetector;
import io.carillon.peers.lease.ServingGate;
import io.carillon.peers.protocol.LocateProtocol;
import io.carillon.peers.publish.LaneDelivery;
import io.carillon.peers.publish.LocalSharedMembers;
import io.carillon.peers.publish.PeerPublishReceiver;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.publish.SharedDeduplication;
import io.carillon.peers.publish.TransientOrder;
import io.carillon.peers.retained.RetainedAnswers;
import io.carillon.peers.route.Routes;
import io.carillon.peers.session.ClusterSessions;
import io.carillon.peers.traffic.PeerTrafficHandler;
import io.carillon.peers.traffic.TrafficLane;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.ShardRouter;
import io.carillon.topic.DeliveryLoops;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** The cluster loop's handle on all lanes' parts that carry messages and sessions between nodes. */
record Traffic(
        Shards shards, List<TrafficLane> lanes, LaneDelivery dispatcher, ServingGate serving) {

    /**
     * @param senders by lane
     */
    static Traffic of(
            CoreSettings settings,
            CoreHost host,
            List<? extends Peers> senders,
            DeliveryLoops deliveryLoops,
            Routes routes,
            LeaderTable leaders,
            Shards shards,
            List<? extends DeliveryLoop> eventLoops,
            Supplier<ShardRouter> publisher,
            Starts starts,
            SharedDeduplication sharedDeduplication) {

        LocalSharedMembers members =
                new LocalSharedMembers(
                        routes.trie(),
                        eventLoops,
                        publisher,
                        sharedDeduplication,
                        settings.source());
        PublishDispatcher.Shared shared =
                new PublishDispatcher.Shared(
                        new PublishDispatcher.Settings(
                                settings.congestedBytes(),
                                settings.waitingBytesMax(),
                                settings.source()));
        TransientOrder order = new TransientOrder(senders.size(), shards.count());
        AtomicLong gatedBytes = new AtomicLong();
        List<TrafficLane> lanes = new ArrayList<>();
        for (Lane lane : host.ends().lanes().all()) {
            Loop loop = lane.loop();
            LaneId id = new LaneId(lane.index(), senders.size());
            Peers sender = senders.get(lane.index());
            ShardLeaders known = new LaneLeaders(leaders, lane);
            PublishDispatcher dispatcher =
                    new PublishDispatcher(
                            loop,
                            deliveryLoops,
                            shards,
                            sender,
                            known,
                            publisher,
                            starts,
                            members,
                            new LocateProtocol(lane, known, shards, routes.trie(), deliveryLoops),
                            shared,
                            id);
            DeliveryGate gate = new DeliveryGate(loop, settings.waitingBytesMax(), gatedBytes);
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
                            gate,
                            order);
            ClusterSessions sessions =
                    new ClusterSessions(
                            sender,
                            known,
                            shards,
                            loop,
                            dispatcher,
                            settings.connectMillis(),
                            LiveIncarnations.firstConnection(settings.source()),
                            id);
            lanes.add(new TrafficLane(lane, known, dispatcher, receiver, gate, sessions));
            new PeerTrafficHandler(
                            host.log(),
                            lanes.getLast(),
                            lanes,
                            new RetainedAnswers(loop, shards, sender, known))
                    .register();
        }
        BrokenLinks.watch(host.loop(), host.ends().dispatcher(), host.log()::unreachable);
        host.log().keepAliveFrom(host.loop());
        LaneDelivery delivery =
                new LaneDelivery(
                        lanes.stream().map(TrafficLane::dispatcher).toList(), shared, shards);
        return new Traffic(
                shards,
                lanes,
                delivery,
                new ServingGate(
                        lanes.stream().map(TrafficLane::sessions).toList(),
                        delivery,
                        shards,
                        new PauseDetector(host.monotonicMillis())));
    }

    /** The lane of the cluster loop. */
    TrafficLane control() {
        return lanes.getFirst();
    }

    private List<TrafficLane> dataLanes() {
        return lanes.subList(1, lanes.size());
    }

    /** Lets the data lanes handle the messages of members. */
    void open(Starts starts) {
        for (TrafficLane each : dataLanes()) {
            PeerMessageDispatcher messages = each.lane().dispatcher();
            messages.members((node, start) -> starts.of(node) == LiveIncarnations.source(start));
            messages.on(PeerMessageType.MET, (from, _) -> each.met(from));
            each.lane().update(messages::open);
        }
    }

    /** The retained messages of all lanes that are not stored yet. Waiters continue on any lane. */
    InFlightWork retainedInFlight() {
        return control().dispatcher().retainedInFlight();
    }

    void doubt() {
        lanes.forEach(each -> each.lane().update(each.sessions()::doubt));
    }

    /** Repeats overdue audit requests, and returns {@link #allShardsServe}. */
    boolean pollAudit() {
        lanes.forEach(each -> each.run(each.sessions()::isSettled));
        return allShardsServe();
    }

    /**
     * Whether all leaders have confirmed this node's connections. A queued update may undo that.
     */
    boolean allShardsServe() {
        return lanes.stream()
                .allMatch(each -> each.lane().isUpToDate() && each.sessions().allShardsServe());
    }

    /**
     * Reports time during which the lease was held. Waiting deliveries continue, and the time
     * counts against shards without a leader; see {@link PublishDispatcher#age}.
     */
    void leaseHeld(long millis, long failoverMillisMax) {
        dispatcher.tick();
        for (TrafficLane each : lanes) {
            each.run(
                    () -> {
                        each.gate().openIfHeld();
                        each.dispatcher().age(millis, failoverMillisMax);
                    });
        }
    }

    /** Completes once the responsive peers have what the data lanes were given so far. */
    CompletableFuture<Void> flush() {
        return CompletableFuture.allOf(
                dataLanes().stream().map(TrafficLane::flush).toArray(CompletableFuture<?>[]::new));
    }

    /** Handles a node that has left. Run the returned task once that node can no longer act. */
    Runnable gone(NodeId node, LongPredicate rejoined) {
        List<Runnable> ends = lanes.stream().map(each -> each.gone(node, rejoined)).toList();
        return () -> ends.forEach(Runnable::run);
    }

    /** The node had considered this one down, so it will not respond to earlier requests. */
    void forgottenBy(NodeId node) {
        control().met(node); // the other lanes follow the order of their own links
        lanes.forEach(each -> each.forgottenBy(node));
    }
}
