package io.carillon.node.cluster;

import io.carillon.admin.OtherNodes;
import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.interest.Interest;
import io.carillon.cluster.interest.InterestSettings;
import io.carillon.cluster.interest.SharedPages;
import io.carillon.cluster.lease.Lease;
import io.carillon.cluster.link.Delivery;
import io.carillon.cluster.membership.Follower;
import io.carillon.cluster.membership.Members;
import io.carillon.cluster.membership.MembersListener;
import io.carillon.cluster.membership.OwnPart;
import io.carillon.cluster.ownership.DrainReport;
import io.carillon.cluster.ownership.Leaders;
import io.carillon.cluster.ownership.founding.Charter;
import io.carillon.cluster.ownership.founding.FoundingRounds;
import io.carillon.cluster.ownership.founding.StoredCharter;
import io.carillon.cluster.replication.raft.StandaloneState;
import io.carillon.delivery.Router;
import io.carillon.loop.Loop;
import io.carillon.net.MessageRouter;
import io.carillon.peers.Starts;
import io.carillon.peers.publish.Dispatch;
import io.carillon.peers.publish.Given;
import io.carillon.peers.publish.OnceLane;
import io.carillon.peers.retained.RetainedElsewhere;
import io.carillon.peers.route.Routes;
import io.carillon.shard.Lane;
import io.carillon.shard.Publisher;
import io.carillon.shard.RetainedSource;
import io.carillon.shard.SessionOwner;
import io.carillon.shard.Shards;
import io.carillon.shard.Spaces;
import io.carillon.storage.Space;
import io.carillon.topic.Lanes;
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
 * clients' messages and sessions go through, and {@link #meet} lets other nodes in.
 */
public final class ClusterCore {
    /** The space of the store that is the cluster's own; the log has another. */
    public static final Space SPACE = new Space("cluster");

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    private final CoreSettings settings;
    private final CoreHost host;
    private final LooseEnds ends;
    private final Loop loop;
    private final Lanes lanes;
    private final Routes routes;
    private final Presence presence = new Presence();
    private final Starts starts = new Starts();
    private final Given given = new Given();
    private final Leaderships leaderships;
    private final OtherNodes admin;
    private final ClusterFigures figures;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final CompletableFuture<String> expelled = new CompletableFuture<>();

    private Inquiry requests = Inquiry.NONE;

    // From serve on.
    private @Nullable Traffic traffic;

    private volatile @Nullable Holdback holdback;

    // From meet on.
    private @Nullable RouteTalk talk;
    private @Nullable LeaseTalk lease;
    private @Nullable Farewells farewells;
    private @Nullable Lookout lookout;
    private volatile @Nullable Scaling scaling;
    private volatile @Nullable Members members;
    private @Nullable HandOver handOver;

    /**
     * Any thread; nothing else has been told to the links or the log.
     *
     * @param eventLoops how many lanes these have
     */
    public ClusterCore(CoreSettings settings, CoreHost host, int eventLoops) {
        this.settings = settings;
        this.host = host;
        this.ends = host.ends();
        this.loop = host.loop();
        int shards = settings.founding().shards();
        this.lanes = new Lanes(eventLoops, shards);
        this.routes = new Routes(settings.self(), lanes, loop, presence::has, this::callRoll);
        presence.joined(settings.source());
        this.figures = new ClusterFigures(host);
        this.leaderships = Leaderships.of(settings.self(), shards, loop, ends.post());
        this.admin = new AdminTalk(ends.post(), ends.switchboard(), this::counted);
        ends.post().over(host.links(), loop);
        ends.replicas().tell(loop, leaderships.herald());
    }

    public Routes routes() {
        return routes;
    }

    /** Retained messages, wherever their shards are led. */
    public RetainedSource retained(Supplier<Shards> all) {
        return new RetainedElsewhere(loop, all, ends.post(), leaderships.book());
    }

    /** The lanes, each of which lets an exactly-once message through once. Any thread. */
    public List<Lane> once(List<? extends Lane> eventLoops) {
        return eventLoops.stream().<Lane>map(each -> new OnceLane(each, given)).toList();
    }

    /**
     * Makes the ways of publications and sessions.
     *
     * @param publisher the router; asked for later
     * @param eventLoops the first lanes of the trie
     */
    public Dispatch serve(
            Shards all, List<? extends Lane> eventLoops, Supplier<Publisher> publisher) {
        loop.assertInside();
        traffic =
                Traffic.of(
                        settings,
                        host,
                        lanes,
                        routes,
                        leaderships.book(),
                        all,
                        eventLoops,
                        publisher,
                        starts,
                        given);
        figures.serve(traffic.dispatch());
        return traffic.dispatch();
    }

    /** The numbers of this node as one of several; any thread. */
    public ClusterFigures figures() {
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

    /** What becomes of nodes; null before {@link #meet}. Any thread. */
    @Nullable Scaling scaling() {
        return scaling;
    }

    /** Who is there; null before {@link #meet}. Any thread. */
    @Nullable Members members() {
        return members;
    }

    private Set<NodeId> counted() {
        Scaling scales = scaling;
        return scales == null ? Set.of() : scales.counted();
    }

    /** What shards publish goes through it, to the router. Once; before the meeting. */
    public Publisher publisher(Router router) {
        Holdback held = new Holdback(loop, router, settings.waitingBytesMax());
        holdback = held;
        return held;
    }

    /** What connections publish goes through it. From {@link #publisher} on. */
    public MessageRouter messages() {
        return Objects.requireNonNull(holdback, "publisher comes first");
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

    /** Whom to ask what the operator wants; before {@link #meet}. */
    public void requests(Inquiry inquiry) {
        requests = inquiry;
    }

    /** Meets the other nodes, and serves once a majority is there. */
    public void meet(Meeting meeting) {
        loop.assertInside();
        Switchboard switchboard = ends.switchboard();
        RouteTalk wants = RouteTalk.at(switchboard, loop);
        talk = wants;
        figures.met(meeting.members(), wants);
        leaderships.said().into(meeting.map());
        leaderships.at(switchboard);
        leaderships.herald().start();
        LeaseTalk granted =
                LeaseTalk.at(
                        switchboard,
                        settings.self(),
                        host,
                        meeting.members(),
                        wants,
                        traffic().sessions()::doubt);
        lease = granted;
        Neighbours others = new Neighbours(meeting.members(), starts);
        meeting.members()
                .keepWhile(
                        peer ->
                                !others.isLeaving(peer.node())
                                        && granted.lease()
                                                .countsOn(peer.node(), peer.incarnation()));
        Reach reach =
                new Reach(
                        loop,
                        host.links(),
                        meeting.lookup(),
                        node -> ends.post().offer(node, Delivery.KEPT, Kind.MET, new byte[0]));
        Farewells parting =
                new Farewells(
                        this::gone,
                        reach::isDeserted,
                        granted.lease()::outlast,
                        granted::ended,
                        presence);
        farewells = parting;
        ends.post().leaving(node -> parting.open().contains(node));
        switchboard.members(others::isThere);
        switchboard.on(Kind.LEAVING, (from, _) -> others.leaves(from));
        MissedMessages missed = new MissedMessages(granted.lease()::isHeld, meeting.missed());
        switchboard.on(
                Kind.MET,
                (from, start, _) -> {
                    traffic().forgottenBy(from);
                    missed.met(from, start);
                });
        FoundingRounds rounds =
                FoundingTalk.of(
                        settings,
                        new StoredCharter(host.store(), SPACE),
                        loop,
                        ends,
                        others,
                        hasStandaloneData());
        Scaling scales =
                new Scaling(
                        new Scaling.Surroundings(
                                settings.home(),
                                meeting.members(),
                                others,
                                leaderships.leaders(),
                                requests),
                        settings.founding().shards(),
                        settings.founding().replicas(),
                        host);
        scaling = scales;
        members = meeting.members();
        Holdback held = Objects.requireNonNull(holdback, "publisher comes first");
        held.by(granted.lease());
        traffic().entrance().by(granted.lease());
        Lookout look =
                new Lookout(
                        loop,
                        meeting,
                        leaderships.book(),
                        routes,
                        traffic().serving(),
                        granted.lease(),
                        () -> {
                            traffic().entrance().open();
                            missed.resumed();
                        },
                        held::look,
                        settings.minorityGraceMillis(),
                        joined);
        DiskTalk.start(loop, ends.post(), switchboard, leaderships.leaders(), traffic().shards());
        switchboard.open();
        List.of(others, reach, parting, end()).forEach(meeting.members()::listen);
        lookout = look;
        figures.looked(look);
        rounds.start()
                .whenComplete(
                        (charter, failure) -> {
                            if (charter == null) {
                                joined.completeExceptionally(failure);
                            } else {
                                Interest sharing = share(charter, meeting.pages(), granted.lease());
                                wants.begin(sharing);
                                founded(charter, others, scales);
                                look.founded(scales, sharing);
                            }
                        });
        look.start();
    }

    private Interest share(Charter charter, SharedPages pages, Lease granted) {
        return routes.start(
                new Epoch(host.clock().millis(), 1),
                ends.post(),
                pages,
                traffic().dispatch().retainedUnderWay(),
                InterestSettings.of(charter.secret()),
                granted);
    }

    /** Whether this node ran alone, and stored something that no cluster has yet. */
    private boolean hasStandaloneData() {
        return !StandaloneState.isReplicated(host.store()) && !Spaces.isEmpty(host.store());
    }

    /** What a node has from when it ran alone is the first state of all shards, or none of any. */
    private void begin(Charter charter) {
        Voter self = settings.home().voter();
        if (StandaloneState.isReplicated(host.store())) {
            return; // it has begun
        }
        if (Spaces.isEmpty(host.store())) {
            Spaces.clear(host.store()); // counters, say, of sessions that are gone
        } else if (charter.beginsWith(self)) {
            StandaloneState.replicate(host.store(), self.node(), charter.shards());
            LOG.info(
                    "the cluster begins with what this node stored when it ran alone; the other"
                            + " nodes are filled with it");
        }
    }

    private void founded(Charter charter, Neighbours others, Scaling scales) {
        begin(charter);
        Openings openings =
                new Openings(
                        settings.home().voter(),
                        host.log(),
                        traffic().shards(),
                        loop,
                        joined::completeExceptionally);
        openings.founded(charter);
        ends.replicas().onSeat(openings::seated);
        handOver =
                new HandOver(
                        settings.self(),
                        leaderships.leaders(),
                        others,
                        scales::fit,
                        transfer -> host.log().transfer(transfer.shard(), transfer.to()),
                        loop,
                        host.clock());
        scales.start(charter.founders());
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
        Interest sharing = talk == null ? null : talk.interest();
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
        if (lookout != null) {
            lookout.stop();
        }
        if (handOver == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the cluster is not founded yet"));
        }
        if (scaling != null) {
            scaling.stop();
        }
        ends.post().tellAll(Delivery.KEPT, Kind.LEAVING, new byte[0]);
        return handOver.all(settings.drain());
    }

    /**
     * Hands on what this node leads, then sends its clients to other nodes. It keeps its replicas,
     * and goes on with {@link #resume}, or when it is started anew.
     *
     * @param clientsPerSecond how many clients go, from 1
     * @throws IllegalStateException if no other node could take over, or none was met yet
     */
    public void relieve(int clientsPerSecond) {
        loop.assertInside();
        Lookout look = lookout;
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

    /** Undoes {@link #relieve}: the node gets its share again. */
    public void resume() {
        loop.assertInside();
        Lookout look = lookout;
        Scaling scales = scaling;
        if (look != null && scales != null) {
            scales.drained(false);
            look.drain(0, 0);
        }
    }

    /** True from {@link #relieve} to {@link #resume}. */
    boolean isRelieved() {
        loop.assertInside();
        return lookout != null && lookout.isDrained();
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
    private void callRoll(int shard, Runnable then) {
        Set<NodeId> others = new HashSet<>(ends.post().others());
        if (farewells != null) {
            others.addAll(farewells.open());
        }
        traffic().sessions().callRoll(shard, others, then);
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
