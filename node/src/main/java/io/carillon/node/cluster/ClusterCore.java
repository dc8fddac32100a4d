package io.carillon.node.cluster;

import io.carillon.admin.OtherNodes;
import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.interest.Interest;
import io.carillon.cluster.interest.InterestSettings;
import io.carillon.cluster.interest.SharedPages;
import io.carillon.cluster.lease.Lease;
import io.carillon.cluster.link.message.Delivery;
import io.carillon.cluster.membership.Follower;
import io.carillon.cluster.membership.Members;
import io.carillon.cluster.membership.MembersListener;
import io.carillon.cluster.membership.OwnPart;
import io.carillon.cluster.ownership.DrainReport;
import io.carillon.cluster.ownership.Leaders;
import io.carillon.cluster.ownership.founding.BootstrapLoop;
import io.carillon.cluster.ownership.founding.BootstrapRecord;
import io.carillon.cluster.ownership.founding.StoredBootstrapRecord;
import io.carillon.cluster.replication.raft.store.StandaloneState;
import io.carillon.delivery.MessageRouter;
import io.carillon.delivery.Router;
import io.carillon.loop.Loop;
import io.carillon.node.cluster.leaders.LeadershipHandover;
import io.carillon.node.cluster.leaders.Leaderships;
import io.carillon.node.cluster.leaders.ShardOpener;
import io.carillon.node.cluster.lease.LeaseProtocol;
import io.carillon.node.cluster.lease.MissedMessages;
import io.carillon.node.cluster.lease.PublishGate;
import io.carillon.node.cluster.members.DepartedNodes;
import io.carillon.node.cluster.members.LiveIncarnations;
import io.carillon.node.cluster.members.OtherMembers;
import io.carillon.node.cluster.messaging.AdminProtocol;
import io.carillon.node.cluster.messaging.CoreHost;
import io.carillon.node.cluster.messaging.FullDiskProtocol;
import io.carillon.node.cluster.messaging.LateBindings;
import io.carillon.node.cluster.messaging.PeerConnector;
import io.carillon.node.cluster.messaging.PeerMessageDispatcher;
import io.carillon.node.cluster.messaging.PeerMessageType;
import io.carillon.node.cluster.messaging.RouteProtocol;
import io.carillon.node.cluster.scaling.OperatorRequests;
import io.carillon.node.cluster.scaling.Scaling;
import io.carillon.peers.Starts;
import io.carillon.peers.publish.DeduplicatingLoop;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.publish.SharedDeduplication;
import io.carillon.peers.retained.RemoteRetained;
import io.carillon.peers.route.Routes;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.RetainedSource;
import io.carillon.shard.api.SessionOwner;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Space;
import io.carillon.topic.DeliveryLoops;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All of a node of a cluster that lives on the cluster loop, wired by hand. It has no thread and
 * knows neither network nor time but what it is given. It is made in three steps, since parts need
 * each other: the constructor has the routes and what is said of leaders, {@link #serve} has what
 * clients' messages and sessions go through, and {@link #join} lets other nodes in.
 */
public final class ClusterCore {
    /** The space of the store that is the cluster's own; the log has another. */
    public static final Space SPACE = new Space("cluster");

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    private final CoreSettings settings;
    private final CoreHost host;
    private final LateBindings ends;
    private final Loop loop;
    private final DeliveryLoops deliveryLoops;
    private final Routes routes;
    private final LiveIncarnations incarnations = new LiveIncarnations();
    private final Starts starts = new Starts();
    private final SharedDeduplication sharedDeduplication = new SharedDeduplication();
    private final Leaderships leaderships;
    private final OtherNodes admin;
    private final ClusterMetrics figures;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final CompletableFuture<String> expelled = new CompletableFuture<>();

    private OperatorRequests requests = OperatorRequests.NONE;

    // From serve on.
    private @Nullable Traffic traffic;

    private volatile @Nullable PublishGate publishGate;

    // From meet on.
    private @Nullable RouteProtocol protocol;
    private @Nullable LeaseProtocol lease;
    private @Nullable DepartedNodes departed;
    private @Nullable ReadinessMonitor monitor;
    private volatile @Nullable Scaling scaling;
    private volatile @Nullable Members members;
    private @Nullable LeadershipHandover handOver;

    /**
     * Any thread; nothing else has been told to the links or the log.
     *
     * @param eventLoops how many delivery loops these have
     */
    public ClusterCore(CoreSettings settings, CoreHost host, int eventLoops) {
        this.settings = settings;
        this.host = host;
        this.ends = host.ends();
        this.loop = host.loop();
        int shards = settings.founding().shards();
        this.deliveryLoops = new DeliveryLoops(eventLoops, shards);
        this.routes =
                new Routes(
                        settings.self(),
                        deliveryLoops,
                        loop,
                        incarnations::has,
                        this::awaitReattach);
        incarnations.joined(settings.source());
        this.figures = new ClusterMetrics(host);
        this.leaderships = Leaderships.of(settings.self(), shards, loop, ends.sender());
        this.admin = new AdminProtocol(ends.sender(), ends.dispatcher(), this::counted);
        ends.sender().attachLinks(host.links(), loop);
        ends.replicas().tell(loop, leaderships.announcer());
    }

    public Routes routes() {
        return routes;
    }

    /** Retained messages, wherever their shards are led. */
    public RetainedSource retained(Supplier<Shards> all) {
        return new RemoteRetained(loop, all, ends.sender(), leaderships.leaderTable());
    }

    /** The delivery loops, each of which lets an exactly-once message through once. Any thread. */
    public List<DeliveryLoop> deduplicating(List<? extends DeliveryLoop> eventLoops) {
        return eventLoops.stream()
                .<DeliveryLoop>map(each -> new DeduplicatingLoop(each, sharedDeduplication))
                .toList();
    }

    /**
     * Makes the ways of publications and sessions.
     *
     * @param publisher the router; asked for later
     * @param eventLoops the first delivery loops of the trie
     */
    public PublishDispatcher serve(
            Shards all, List<? extends DeliveryLoop> eventLoops, Supplier<ShardRouter> publisher) {
        loop.assertInside();
        traffic =
                Traffic.of(
                        settings,
                        host,
                        deliveryLoops,
                        routes,
                        leaderships.leaderTable(),
                        all,
                        eventLoops,
                        publisher,
                        starts,
                        sharedDeduplication);
        figures.serve(traffic.dispatcher());
        return traffic.dispatcher();
    }

    /** The numbers of this node as one of several; any thread. */
    public ClusterMetrics figures() {
        return figures;
    }

    /** The other nodes, as the admin API asks them. */
    public OtherNodes admin() {
        return admin;
    }

    NodeId self() {
        return settings.self();
    }

    /** Who leads which shard, as far as this node has heard. */
    Leaders leaders() {
        return leaderships.leaders();
    }

    /** What becomes of nodes; null before {@link #join}. Any thread. */
    @Nullable Scaling scaling() {
        return scaling;
    }

    /** Who is there; null before {@link #join}. Any thread. */
    @Nullable Members members() {
        return members;
    }

    private Set<NodeId> counted() {
        Scaling scales = scaling;
        return scales == null ? Set.of() : scales.counted();
    }

    /** What shards publish goes through it, to the router. Once; before the meeting. */
    public ShardRouter shardRouter(Router router) {
        PublishGate held = new PublishGate(loop, router, settings.waitingBytesMax());
        publishGate = held;
        return held;
    }

    /** What connections publish goes through it. From {@link #shardRouter} on. */
    public MessageRouter messages() {
        return Objects.requireNonNull(publishGate, "publisher comes first");
    }

    /** The sessions of the cluster, while this node may serve. From {@link #serve} on. */
    public SessionOwner sessions() {
        return traffic().serving();
    }

    /** What this node has to say of its shards, in a map of the whole cluster. */
    public OwnPart ownPart() {
        return leaderships.said();
    }

    /** Hears what others say of theirs in that map. */
    public Follower follower() {
        return leaderships.said();
    }

    /** Whom to ask what the operator wants; before {@link #join}. */
    public void requests(OperatorRequests operatorRequests) {
        requests = operatorRequests;
    }

    /** Meets the other nodes, and serves once a majority is there. */
    public void join(ClusterServices services) {
        loop.assertInside();
        PeerMessageDispatcher dispatcher = ends.dispatcher();
        RouteProtocol wants = RouteProtocol.register(dispatcher, loop);
        protocol = wants;
        figures.joined(services.members(), wants);
        leaderships.said().shareThrough(services.map());
        leaderships.register(dispatcher);
        leaderships.announcer().start();
        LeaseProtocol granted =
                LeaseProtocol.register(
                        dispatcher,
                        settings.self(),
                        host,
                        services.members(),
                        wants,
                        traffic().sessions()::doubt);
        lease = granted;
        OtherMembers others = new OtherMembers(services.members(), starts);
        services.members()
                .keepWhile(
                        peer ->
                                !others.isLeaving(peer.node())
                                        && granted.lease()
                                                .countsOn(peer.node(), peer.incarnation()));
        PeerConnector reach =
                new PeerConnector(
                        loop,
                        host.links(),
                        services.lookup(),
                        node ->
                                ends.sender()
                                        .offer(
                                                node,
                                                Delivery.KEPT,
                                                PeerMessageType.MET,
                                                new byte[0]));
        DepartedNodes parting =
                new DepartedNodes(
                        this::gone,
                        reach::probeProcessEnded,
                        granted.lease()::outlast,
                        granted::ended,
                        incarnations);
        departed = parting;
        ends.sender().leaving(node -> parting.open().contains(node));
        dispatcher.members(others::isThere);
        dispatcher.on(PeerMessageType.LEAVING, (from, _) -> others.leaves(from));
        MissedMessages missed = new MissedMessages(granted.lease()::isHeld, services.missed());
        dispatcher.on(
                PeerMessageType.MET,
                (from, start, _) -> {
                    traffic().forgottenBy(from);
                    missed.met(from, start);
                });
        BootstrapLoop rounds =
                BootstrapProtocol.of(
                        settings,
                        new StoredBootstrapRecord(host.store(), SPACE),
                        loop,
                        ends,
                        others,
                        hasStandaloneData());
        Scaling scales =
                new Scaling(
                        new Scaling.Dependencies(
                                settings.placement(),
                                services.members(),
                                others,
                                leaderships.leaders(),
                                requests),
                        settings.founding().shards(),
                        settings.founding().replicas(),
                        host);
        scaling = scales;
        members = services.members();
        PublishGate held = Objects.requireNonNull(publishGate, "publisher comes first");
        held.setLease(granted.lease());
        traffic().deliveryGate().setLease(granted.lease());
        ReadinessMonitor look =
                new ReadinessMonitor(
                        loop,
                        services,
                        leaderships.leaderTable(),
                        routes,
                        traffic().serving(),
                        granted.lease(),
                        () -> {
                            traffic().deliveryGate().open();
                            missed.resumed();
                        },
                        held::look,
                        settings.minorityGraceMillis(),
                        joined);
        FullDiskProtocol.start(
                loop, ends.sender(), dispatcher, leaderships.leaders(), traffic().shards());
        dispatcher.open();
        List.of(others, reach, parting, end()).forEach(services.members()::listen);
        monitor = look;
        figures.looked(look);
        rounds.start()
                .whenComplete(
                        (bootstrapRecord, failure) -> {
                            if (bootstrapRecord == null) {
                                joined.completeExceptionally(failure);
                            } else {
                                Interest sharing =
                                        share(bootstrapRecord, services.pages(), granted.lease());
                                wants.begin(sharing);
                                founded(bootstrapRecord, others, scales);
                                look.founded(scales, sharing);
                            }
                        });
        look.start();
    }

    private Interest share(BootstrapRecord bootstrapRecord, SharedPages pages, Lease granted) {
        return routes.start(
                new Epoch(host.clock().millis(), 1),
                ends.sender(),
                pages,
                traffic().dispatcher().retainedUnderWay(),
                InterestSettings.of(bootstrapRecord.secret()),
                granted);
    }

    /** Whether this node ran alone, and stored something that no cluster has yet. */
    private boolean hasStandaloneData() {
        return !StandaloneState.isReplicated(host.store()) && !Spaces.isEmpty(host.store());
    }

    /** What a node has from when it ran alone is the first state of all shards, or none of any. */
    private void begin(BootstrapRecord bootstrapRecord) {
        Voter self = settings.placement().voter();
        if (StandaloneState.isReplicated(host.store())) {
            return; // it has begun
        }
        if (Spaces.isEmpty(host.store())) {
            Spaces.clear(host.store()); // counters, say, of sessions that are gone
        } else if (bootstrapRecord.beginsWith(self)) {
            StandaloneState.replicate(host.store(), self.node(), bootstrapRecord.shards());
            LOG.info(
                    "the cluster begins with what this node stored when it ran alone; the other"
                            + " nodes are filled with it");
        }
    }

    private void founded(BootstrapRecord bootstrapRecord, OtherMembers others, Scaling scales) {
        begin(bootstrapRecord);
        ShardOpener openings =
                new ShardOpener(
                        settings.placement().voter(),
                        host.log(),
                        traffic().shards(),
                        loop,
                        joined::completeExceptionally);
        openings.founded(bootstrapRecord);
        ends.replicas().onAssigned(openings::assigned);
        handOver =
                new LeadershipHandover(
                        settings.self(),
                        leaderships.leaders(),
                        others,
                        scales::fit,
                        transfer -> host.log().transfer(transfer.shard(), transfer.to()),
                        loop,
                        host.clock());
        scales.start(bootstrapRecord.founders());
    }

    /** Completes once this node serves for the first time, or fails with the reason why not. */
    public CompletableFuture<Void> joined() {
        return joined;
    }

    /** Completes if this node can't be of the cluster any more, with the reason. */
    public CompletableFuture<String> expelled() {
        return expelled;
    }

    /** The pages of what this node wants have to be written again. */
    public void rewritePages() {
        Interest sharing = protocol == null ? null : protocol.interest();
        if (sharing != null) {
            sharing.rewriteSharedPages();
        }
    }

    /**
     * Hands what this node leads to others, and tells them to give it nothing more. Fails if it has
     * not met them.
     */
    public CompletableFuture<DrainReport> drain() {
        loop.assertInside();
        if (monitor != null) {
            monitor.stop();
        }
        if (handOver == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the cluster is not founded yet"));
        }
        if (scaling != null) {
            scaling.stop();
        }
        ends.sender().tellAll(Delivery.KEPT, PeerMessageType.LEAVING, new byte[0]);
        return handOver.all(settings.drain());
    }

    /**
     * Hands on what this node leads, then sends its clients to other nodes. It keeps its replicas,
     * and goes on with {@link #resume}, or when it is started anew.
     *
     * @param clientsPerSecond how many clients go, from 1
     * @throws IllegalStateException if no other node could take over, or none was met yet
     */
    public void drainClients(int clientsPerSecond) {
        loop.assertInside();
        ReadinessMonitor look = monitor;
        Scaling scales = scaling;
        if (look == null || scales == null) {
            throw new IllegalStateException("this node is starting");
        }
        Set<NodeId> fit = scales.fit();
        fit.remove(settings.self());
        if (fit.isEmpty()) {
            throw new IllegalStateException(
                    "no other node could take over: none is there that is neither drained nor"
                            + " leaving");
        }
        scales.drained(true);
        look.drain(clientsPerSecond, settings.shutdownDelayMillis());
    }

    /** Undoes {@link #drainClients}: the node gets its share again. */
    public void resume() {
        loop.assertInside();
        ReadinessMonitor look = monitor;
        Scaling scales = scaling;
        if (look != null && scales != null) {
            scales.drained(false);
            look.drain(0, 0);
        }
    }

    /** True from {@link #drainClients} to {@link #resume}. */
    boolean isDrained() {
        loop.assertInside();
        return monitor != null && monitor.isDrained();
    }

    /**
     * Others need not wait for this node any more: nothing is published here from now on. Completes
     * once they know.
     */
    public CompletableFuture<Void> leave() {
        loop.assertInside();
        return lease == null ? CompletableFuture.completedFuture(null) : lease.leave();
    }

    /** Who has left may have clients as long as it may go on: it is waited for, too. */
    private void awaitReattach(int shard, Runnable then) {
        Set<NodeId> others = new HashSet<>(ends.sender().others());
        if (departed != null) {
            others.addAll(departed.open());
        }
        traffic().sessions().awaitReattach(shard, others, then);
    }

    /** What is wanted there counts until the node acts on nothing any more. */
    private Runnable gone(NodeId node) {
        leaderships.leaders().lost(node);
        Runnable then = traffic().gone(node);
        return () -> {
            routes.nodeGone(node);
            then.run();
        };
    }

    private MembersListener end() {
        return new MembersListener() {
            @Override
            public void expelled(String reason) {
                expelled.complete(reason);
                joined.completeExceptionally(new IllegalStateException(reason));
            }
        };
    }

    private Traffic traffic() {
        return Objects.requireNonNull(traffic, "serve comes first");
    }
}
