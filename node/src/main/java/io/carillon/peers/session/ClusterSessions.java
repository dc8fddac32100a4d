package io.carillon.peers.session;

import io.carillon.cluster.NodeId;
import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.peers.LaneId;
import io.carillon.peers.Peers;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.ShardLeaders;
import io.carillon.session.SessionCommand;
import io.carillon.shard.ConnectAdmission;
import io.carillon.shard.MessageLag;
import io.carillon.shard.Shards;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.ConsumerLag;
import io.carillon.shard.api.RouteAnnouncer.Reattached;
import io.carillon.shard.api.SessionOwner;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects clients to their sessions, whichever node leads the session's shard. It has two sides:
 * {@link LocalClients} forwards the commands of this node's connections to the leaders, and {@link
 * RemoteClients} receives those of other nodes' connections for the shards led here.
 *
 * <p>There is one instance per lane (a loop with its own links to the other nodes). It serves this
 * node's connections to that lane's shards, and the remote connections that arrive on its links.
 * Calls from connections are posted to that loop, so they keep their order.
 */
public final class ClusterSessions implements SessionOwner {
    /**
     * Publishers pause when the loop that carries session commands has more pending tasks than
     * this.
     */
    private static final int TASKS_MAX = 10_000;

    private final Peers peers;
    private final Shards shards;
    private final Loop loop;
    private final LocalClients localClients;
    private final RemoteClients remoteClients;
    private final ReattachRounds reattachRounds;
    private final ReattachAudit audit;

    /**
     * Creates the sessions of one lane.
     *
     * @param loop the lane's
     * @param connectMillis how long a connection may wait for its shard to have a leader
     * @param firstNumber this incarnation's first connection number, far from that of any other
     */
    public ClusterSessions(
            Peers peers,
            ShardLeaders leaders,
            Shards shards,
            Loop loop,
            MessageLag lag,
            long connectMillis,
            long firstNumber,
            LaneId lane) {
        this.peers = peers;
        this.shards = shards;
        this.loop = loop;

        this.localClients =
                new LocalClients(
                        peers, leaders, shards, loop, lag, connectMillis, firstNumber, lane);
        this.remoteClients = new RemoteClients(peers, shards, loop, localClients::newNumber);
        this.reattachRounds = new ReattachRounds(peers, leaders, loop, localClients);

        leaders.listen((shard, _) -> localClients.leaderChanged(shard));
        this.audit = new ReattachAudit(peers, leaders, shards, loop, localClients, lane);
        leaders.listen((shard, _) -> reattachRounds.leaderChanged(shard));
        leaders.listen((shard, _) -> audit.doubt(shard));
        localClients.onAnnounced(
                shard -> {
                    reattachRounds.answer(shard);
                    audit.announced(shard);
                });
    }

    /** Sends this node's messages to itself through the router: they may be for another lane. */
    public void loopBackThrough(Consumer<SessionMessage> router) {
        reattachRounds.loopBackThrough(router);
    }

    int remoteConnections() {
        return remoteClients.size();
    }

    /** True if no shard lacks a leader or is still loading. */
    @AnyThread
    public boolean allShardsServe() {
        return audit.isSettled();
    }

    // Calls about other nodes. On its lane.

    /**
     * Filters a peer's messages on the lane where they arrive, before they go to the lane that
     * handles them.
     */
    public void arrived(
            NodeId from, SessionMessage message, BiConsumer<NodeId, SessionMessage> router) {
        SessionMessage passed =
                message instanceof SessionMessage.AllAnnounced response
                        ? remoteClients.redirects().confirm(from, response)
                        : message;
        if (passed != null) {
            router.accept(from, passed);
        }
    }

    public void received(NodeId from, SessionMessage message) {
        loop.assertInside();
        switch (message) {
            case SessionMessage.ToLeader command -> remoteClients.received(from, command);
            case SessionMessage.ToConnection answer -> localClients.received(from, answer);
            case SessionMessage.ReattachRound roll -> reattachRounds.received(from, roll);
            case SessionMessage.Audit inquiry -> {
                if (inquiry instanceof SessionMessage.AuditRequest request) {
                    remoteClients.announcedAll(from, request.shard());
                }
                audit.received(from, inquiry);
            }
        }
    }

    /**
     * This node leads the shard: runs the task once all nodes have announced their connections to
     * it, have left or are fenced.
     *
     * @param others the other nodes that are members
     */
    public void awaitReattach(
            int shard, Collection<NodeId> others, Fencing fencing, Reattached then) {
        loop.assertInside();
        reattachRounds.call(shard, others, fencing, then);
    }

    /**
     * A node has left or restarted. Its shards need new leaders, and nothing more is sent to its
     * connections.
     *
     * @param rejoined by connection number, whether its node's incarnation is a member again
     * @return a task to run once that node has certainly stopped serving; it ends the node's
     *     connections as lost, except those that it has announced again
     */
    public Runnable lost(NodeId node, LongPredicate rejoined) {
        loop.assertInside();
        Collection<RemoteClientChannel> lost = remoteClients.lost(node);

        localClients.left(node);
        return () -> {
            remoteClients.gone(node, lost, rejoined);
            if (!peers.mayServe(node)) { // a node that has rejoined must still respond
                reattachRounds.left(node);
            }
        };
    }

    /**
     * Called when a node has considered this one failed and forgotten its connections. They must be
     * announced to it again.
     */
    public void forgottenBy(NodeId node) {
        loop.assertInside();
        localClients.left(node);
        audit.forgottenBy(node);
    }

    /**
     * Handles the first message of a new link from the node, which announces all its connections
     * again from here on.
     */
    public void met(NodeId node) {
        loop.assertInside();
        remoteClients.doubt(node);
    }

    /**
     * Asks all leaders which of this node's connections are still attached. Other nodes may have
     * considered this one failed, and accepted its clients elsewhere.
     */
    public void doubt() {
        loop.assertInside();
        audit.doubt();
    }

    /**
     * Returns true once all leaders have closed those of this node's connections that are no longer
     * attached. Otherwise it repeats overdue requests. Call it periodically.
     */
    public boolean isSettled() {
        loop.assertInside();
        return audit.poll();
    }

    // The connections' side.

    @Override
    @AnyThread
    public void attach(AttachRequest request) {
        loop.execute(() -> localClients.attach(request));
    }

    @Override
    @AnyThread
    public void execute(String clientId, long attachment, SessionCommand command) {
        loop.execute(() -> localClients.execute(clientId, attachment, command));
    }

    @Override
    @AnyThread
    public void leaderChangeSeen(String clientId, long attachment) {
        loop.execute(() -> localClients.leaderChangeSeen(clientId, attachment));
    }

    @Override
    @AnyThread
    public boolean leadersChange() {
        return true;
    }

    @Override
    @AnyThread
    public ConsumerLag consumerLag() {
        return shards.consumerLag();
    }

    @Override
    public boolean congested() {
        return shards.congested() || isBehind();
    }

    @AnyThread
    public boolean isBehind() {
        return loop.pending() > TASKS_MAX;
    }

    @Override
    public void expectBatch(long number) {
        shards.expectBatch(number);
    }

    @Override
    @AnyThread
    public boolean recordsPublishers() {
        return shards.recordsPublishers();
    }

    @Override
    public boolean recordsAttributes() {
        return shards.recordsAttributes();
    }

    @Override
    @AnyThread
    public @Nullable String fullDisk() {
        return shards.fullDisk();
    }

    @Override
    @AnyThread
    public boolean connectsBacklogged() {
        return connectsBacklogged(List.of(this));
    }

    /**
     * Returns true if more than half of the shards have a backlog of CONNECTs. A few shards without
     * a leader must not hold up the clients of the others.
     */
    @AnyThread
    public static boolean connectsBacklogged(List<ClusterSessions> lanes) {
        return mostShards(lanes, ConnectAdmission::isBacklogged);
    }

    /** Returns true if the CONNECTs of more than half of the shards would wait too long. */
    @AnyThread
    public static boolean connectsOverflow(List<ClusterSessions> lanes) {
        return mostShards(lanes, ConnectAdmission::isOverflowing);
    }

    private static boolean mostShards(
            List<ClusterSessions> lanes, Predicate<ConnectAdmission<?>> state) {
        int count = 0;
        for (ClusterSessions lane : lanes) {
            count += lane.localClients.countShards(state);
        }
        return 2 * count > lanes.getFirst().shards.count();
    }
}
