package io.carillon.cluster.lease;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.peer.HeartbeatPayload;
import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells whether this node may act on what it knows: no other one has given it up since. With each
 * heartbeat a node says whom it counts on. Each of these agrees if it counts on the same nodes, and
 * if the asking one has applied all that it has said; it stands by that for a term, and passes the
 * asking one by only after that. A node holds the lease while all that it counts on have agreed
 * within a term, counted from when it asked, and are a majority.
 *
 * <p>One that has ended is taken up again only by {@link #resume}. A process that stood still finds
 * it ended by the clock. On the loop where not said otherwise.
 */
public final class Lease implements HeartbeatPayload, Executor {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.lease");
    private static final long TICK_MILLIS = 250;
    private static final long FENCE_MILLIS = 2_500;
    private static final long ENDED = Long.MIN_VALUE;

    private final NodeId self;
    private final Loop loop;
    private final LongSupplier monotonicMillis;
    private final LeaseTerms terms;
    private final PeerStatus standing;
    private final Promises promises = new Promises();
    private final ViewConflicts discord = new ViewConflicts();
    private final CountedNodes counted = new CountedNodes();

    private final Agreements agreed = new Agreements();

    private record Heartbeat(Incarnation from, long receivedMillis) {}

    private final Map<NodeId, Heartbeat> lastHeartbeats = new HashMap<>();

    /** Until when these nodes get no promise. */
    private final Map<NodeId, Long> fenced = new HashMap<>();

    private final long startMillis;
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Runnable> outlasting = new ArrayList<>();
    private final List<Runnable> fencing = new ArrayList<>();

    /** The shortest terms in the view: a promise lasts only as long as its giver is configured. */
    private LeaseTerms relied;

    private long inheritedMillis;
    private volatile long longestTermMillis;

    private View view;
    private @Nullable View reachable;
    private boolean resumed;

    /** The nodes that have left the view since this one last agreed to a peer's. */
    private final Set<NodeId> dropped = new HashSet<>();

    /** What others agreed to of what was said until then does not count. */
    private long doubtedMillis = ENDED;

    private boolean given;

    /** True until this node first has the routes of a quorum; so long it asks for no lease. */
    private boolean loading = true;

    private volatile int lapses;

    /** Compared by any thread with the clock. */
    private volatile long deadlineMillis = ENDED;

    /**
     * One that is not held yet.
     *
     * @param monotonicMillis a clock that only goes forward, and goes on while the process stands
     *     still; any thread
     */
    public Lease(
            NodeId self,
            Loop loop,
            LongSupplier monotonicMillis,
            LeaseTerms terms,
            PeerStatus standing) {
        loop.assertInside();
        this.self = self;
        this.loop = loop;
        this.monotonicMillis = monotonicMillis;
        this.terms = terms;
        this.relied = terms;
        this.inheritedMillis = terms.millis();
        this.standing = standing;
        this.startMillis = nowMillis();
        this.view = counted.choose(standing.view(), false);
        tick();
    }

    /** True while this node may act on what it knows. Any thread. */
    @AnyThread
    public boolean isHeld() {
        return nowMillis() < deadlineMillis;
    }

    /** How often the lease was lost. */
    @AnyThread
    public int lapses() {
        return lapses;
    }

    /**
     * True if this node counts on that start of the other one, gets its heartbeats, and nobody that
     * it counts on has said for {@link LeaseTerms#answerMillis} that it counts on others. Also
     * while the lease is not held: so it is just after a network has healed.
     */
    public boolean countsOn(NodeId node, Incarnation incarnation) {
        loop.assertInside();
        look();
        return view.has(node, incarnation)
                && !discord.isSilent(node, terms.answerMillis(), nowMillis())
                && !discord.lasts(terms.answerMillis(), nowMillis());
    }

    /**
     * True if this node counts on a majority. One that was cut off and is in reach again does not
     * before the others have taken it back.
     */
    public boolean countsOnMajority() {
        loop.assertInside();
        look();
        return view.isMajority();
    }

    /**
     * Runs a task that answers a subscriber, as soon as this node may: while it holds the lease,
     * and all that it counts on now have agreed within {@link LeaseTerms#answerMillis}.
     */
    @Override
    public void execute(Runnable task) {
        loop.assertInside();
        look();
        waiting.add(task);
        settle();
    }

    /**
     * Runs a task once a node that has left acts on nothing any more that was promised to it, by
     * this node or by others. It may publish for longer than it may answer subscribers, so {@link
     * #execute} alone would be early. The task needs the agreement of the current view, but not
     * {@link #resume}: resuming waits for departed nodes.
     */
    public void outlast(NodeId gone, Runnable task) {
        loop.assertInside();
        look();
        loop.schedule(
                owedMillis(gone),
                () -> {
                    look();
                    outlasting.add(task);
                    settle();
                });
    }

    /** Runs a task once no node that this incarnation has never met can hold a lease. */
    public void outlastUnknown(Runnable task) {
        loop.assertInside();
        look();
        fencing.add(task);
        settle();
    }

    /** Those of the view that have not agreed within the term, for people. */
    public String missing() {
        loop.assertInside();
        long now = nowMillis();
        return view.names().stream()
                .filter(node -> !node.equals(self))
                .filter(node -> endMillis(agreed.get(node), relied.millis()) <= now)
                .map(NodeId::name)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * All that others have said is known again: the lease is held if they have agreed.
     *
     * @param before run before anything else if it is, and ahead of all subscribers that wait for
     *     their answers
     */
    public void resume(Runnable before) {
        loop.assertInside();
        look();
        if (!resumed && !given && untilMillis(relied.millis()) > nowMillis()) {
            before.run();
            resumed = true;
            LOG.info("lease acquired: all reachable nodes have acknowledged this node");
            settle();
        }
    }

    /** Others may have given this node up, whatever its clock says: the lease ends. */
    public void doubt() {
        loop.assertInside();
        doubtedMillis = nowMillis();
        agreed.clear();
        if (resumed) {
            end();
        }
    }

    /** Gives it back for good; others need not wait for this node once they hear of it. */
    public void give() {
        loop.assertInside();
        given = true;
        resumed = false;
        deadlineMillis = ENDED;
        standing.changed();
    }

    /** The node has given its lease back. */
    public void givenBack(NodeId by) {
        loop.assertInside();
        promises.ended(by);
    }

    /**
     * How long this node still stands by what it has promised to the other one; 0 if it doesn't.
     */
    public long owedMillis(NodeId to) {
        loop.assertInside();
        return Math.max(0, promises.untilMillis(to) - nowMillis());
    }

    /**
     * Stops renewing a node's lease for a moment; call it each second. The node stays a member and
     * a voter, and is not fenced if the rest would be no quorum.
     *
     * @return true once its lease has ended
     */
    public boolean fence(NodeId node) {
        loop.assertInside();
        if (!isFenced(node) && canSpare(fenced.size() + 1) && view.names().contains(node)) {
            LOG.warn(
                    "node {} does not report its connections, so its lease is not renewed; check its CPU and network",
                    node);
            fenced.put(node, ENDED);
        }
        return fenced.replace(node, nowMillis() + FENCE_MILLIS) != null && owedMillis(node) == 0;
    }

    private boolean isFenced(NodeId node) {
        if (fenced.isEmpty()) {
            return false;
        }
        fenced.values().removeIf(until -> until <= nowMillis());
        if (!canSpare(fenced.size())) {
            fenced.clear();
        }
        return fenced.containsKey(node);
    }

    private boolean canSpare(int nodes) {
        return isHeld() && 2 * (view.names().size() - nodes) > view.size();
    }

    /** True if the node asks for no lease: it is still loading routes, or is stopping. */
    public boolean isInactive(NodeId node) {
        loop.assertInside();
        return counted.isInactive(node);
    }

    /** How much longer than a lease term the node has sent no heartbeat; negative if it has not. */
    public long overdueMillis(NodeId node, Incarnation incarnation) {
        loop.assertInside();
        Heartbeat last = lastHeartbeats.get(node);
        return last == null || !last.from().equals(incarnation)
                ? -1
                : nowMillis() - last.receivedMillis() - usedBy(self, terms).millis();
    }

    /** True if a quorum has recently agreed on a view without the node. */
    public boolean isExcluded(NodeId node) {
        loop.assertInside();
        return !view.names().contains(node) && untilMillis(relied.answerMillis()) > nowMillis();
    }

    /** True if the lease needs the agreement of that start of the node. */
    public boolean restsOn(NodeId node, Incarnation incarnation) {
        loop.assertInside();
        return view.has(node, incarnation);
    }

    /** True if the lease rests on a view with the node, and only on heartbeats after that time. */
    public boolean isRenewedSince(NodeId node, long millis) {
        loop.assertInside();
        return isHeld() && view.names().contains(node) && untilMillis(0) > endMillis(millis, 0);
    }

    /** Whom this node counts on may have changed. */
    public void look() {
        loop.assertInside();
        View inReach = standing.view();
        if (!inReach.equals(reachable)) {
            promises.endEarlierStarts(inReach);
        }
        reachable = inReach;
        View now = counted.choose(inReach, resumed && isHeld());
        boolean loaded = loading && inReach.isMajority() && standing.isCaughtUp();
        if (loaded) {
            loading = false;
        }
        if (!now.equals(view)) {
            dropped.addAll(view.names());
            dropped.removeAll(now.names());
            view = now;
            compareTerms();
            discord.changed(now, self, nowMillis());
            agreed.clear();
            settle();
            standing.changed();
        } else {
            view = now; // comparing it with itself costs nothing
            if (loaded) {
                standing.changed();
            }
        }
    }

    @Override
    public long nowMillis() {
        return monotonicMillis.getAsLong();
    }

    @Override
    public long wordFor(NodeId peer) {
        look();
        // Peers neither count on a node that sends 0, nor promise it anything.
        return given || loading ? 0 : view.word();
    }

    @Override
    public boolean agrees(NodeId peer, Incarnation incarnation, long word) {
        counted.said(peer, incarnation, word);
        look();
        long now = nowMillis();
        lastHeartbeats.put(peer, new Heartbeat(incarnation, now));
        discord.said(peer, word, view, now);
        promises.pass(now);

        if (word != view.word()
                || !view.has(peer, incarnation)
                || mayOwe(now)
                || isFenced(peer)
                || promises.exclude(peer, incarnation, view, now)
                || !standing.isLevel(peer)) {
            return false;
        }
        promises.add(peer, incarnation, view, usedBy(peer, terms), now);
        if (!dropped.isEmpty() && view.isMajority()) {
            dropped.stream().sorted(Comparator.comparing(NodeId::name)).forEach(standing::excluded);
            dropped.clear();
        }
        return true;
    }

    @Override
    public void agreed(NodeId peer, long word, long saidMillis) {
        look();
        if (word == view.word() && saidMillis > doubtedMillis && view.names().contains(peer)) {
            agreed.add(peer, saidMillis);
            settle();
        }
    }

    /** An earlier start of this node may have made promises for so long. */
    public void inherit(long termMillis) {
        loop.assertInside();
        inheritedMillis = Math.max(inheritedMillis, termMillis);
    }

    /** The longest term on which another node may be relying. */
    @AnyThread
    public long longestTermMillis() {
        return longestTermMillis;
    }

    private void compareTerms() {
        relied = terms;
        long longest =
                nowMillis() - startMillis < inheritedMillis ? inheritedMillis : terms.millis();
        for (Map.Entry<NodeId, Incarnation> node : view.nodes().entrySet()) {
            LeaseTerms theirs =
                    node.getKey().equals(self) ? terms : standing.termsOf(node.getValue());
            relied = theirs.millis() < relied.millis() ? theirs : relied;
            longest = Math.max(longest, theirs.millis());
        }
        relied = usedBy(self, relied);
        longestTermMillis = longest;
    }

    private LeaseTerms usedBy(NodeId node, LeaseTerms full) {
        return standing.usesShortTerms(node) ? full.shortened() : full;
    }

    private void tick() {
        look();
        compareTerms();
        settle();
        loop.schedule(TICK_MILLIS, this::tick);
    }

    /** Ends it if it is over, and only then puts its end off. */
    private void settle() {
        long now = nowMillis();
        promises.pass(now);
        if (resumed && deadlineMillis != ENDED && now >= deadlineMillis) {
            agreed.clear();
            end();
            return;
        }
        long until = untilMillis(relied.millis());
        if (resumed && until > now) {
            deadlineMillis = Math.max(deadlineMillis, until);
        }
        if (untilMillis(relied.answerMillis()) > now) {
            runAll(outlasting);
            if (!mayOwe(now)) {
                runAll(fencing);
            }
            if (resumed) {
                runAll(waiting);
            }
        }
    }

    private static void runAll(List<Runnable> tasks) {
        List<Runnable> due = List.copyOf(tasks);
        tasks.clear();
        due.forEach(Runnable::run);
    }

    private void end() {
        int before = lapses; // only the loop writes it
        lapses = before + 1;
        resumed = false;
        deadlineMillis = ENDED;
        LOG.warn(
                "lease lost: other nodes may consider this node down; waiting for all of them to acknowledge it");
        standing.lapsed();
    }

    /** Until when all stand by the view, for so long after they were asked; past if they don't. */
    private long untilMillis(long termMillis) {
        int peers = view.names().size() - (view.names().contains(self) ? 1 : 0);
        return view.isMajority() && agreed.size() == peers
                ? endMillis(Math.min(nowMillis(), agreed.oldestMillis()), termMillis)
                : ENDED;
    }

    private long endMillis(@Nullable Long saidMillis, long termMillis) {
        return saidMillis == null ? ENDED : saidMillis + termMillis - relied.marginMillis();
    }

    /** The promises of this node's earlier incarnation are unknown. */
    private boolean mayOwe(long now) {
        return now - startMillis < inheritedMillis && !view.isWhole() && !isFirstStart();
    }

    private boolean isFirstStart() {
        Incarnation start = view.nodes().get(self);
        return start != null && start.boot() == 1;
    }
}
