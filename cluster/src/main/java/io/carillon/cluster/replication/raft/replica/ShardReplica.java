package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.replication.AppendRefused;
import io.carillon.cluster.replication.raft.adapter.GroupNode;
import io.carillon.cluster.replication.raft.adapter.Heartbeats;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.GroupId;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.group.ReplicaStats;
import io.carillon.cluster.replication.raft.message.Frames;
import io.carillon.cluster.replication.raft.message.Message;
import io.carillon.cluster.replication.raft.snapshot.ConsistencyCheck;
import io.carillon.loop.Loop;
import io.carillon.storage.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of a shard. On the shard's loop.
 *
 * <p>In a turn messages, timers and records are taken as they come; they change the node of the
 * group and fill one batch. When the turn ends, its records become an entry, the batch is written,
 * one frame per peer leaves, and the machine hears what is committed and who leads.
 */
public final class ShardReplica<R> {
    private static final Logger LOG =
            LoggerFactory.getLogger("io.carillon.cluster.replication.raft");

    private static final String ANOTHER_HISTORY =
            "it has entries that the quorum lacks. Disks were restored from snapshots, or lost power"
                    + " while storage.fsync was not 'always': acknowledged data that only this node had is lost";

    private final GroupId group;
    private final GroupConfiguration generation;
    private final Loop loop;
    private final Heartbeats beats;
    private final Milestones milestones;
    private final MilestoneWatch watch;
    private final ReplicaParts<R> parts;
    private final ConsistencyCheck comparison;
    private boolean inTurn;
    private boolean stopped;

    public ShardReplica(
            GroupId group,
            GroupConfiguration generation,
            Loop loop,
            Heartbeats beats,
            Milestones milestones,
            ReplicaParts.Maker<R> maker) {
        this.group = group;
        this.generation = generation;
        this.loop = loop;
        this.beats = beats;
        this.milestones = milestones;
        this.parts = maker.make(this::touched, this::broken, term -> isVoid(ANOTHER_HISTORY, term));
        this.comparison =
                new ConsistencyCheck(generation, parts.node(), parts.outbox(), new ComparedState());
        this.watch =
                new MilestoneWatch(group, milestones, parts.node(), parts.applier(), parts.gate());
    }

    public GroupConfiguration generation() {
        return generation;
    }

    /** Whether something was committed in the group, as far as this replica knows. */
    public boolean isInForce() {
        return watch.isInForce();
    }

    /**
     * Joins its group.
     *
     * @param timeouts how many election timeouts others have to stand for election first
     */
    public void start(int timeouts) {
        parts.node().start(timeouts);
        beats.atNext(loop, this::tick);
    }

    public void append(Epoch fence, R record) throws AppendRefused {
        try {
            if (stopped) {
                throw new AppendRefused(
                        AppendRefused.Reason.NOT_LEADER, group + " has stopped on this node");
            }
            parts.leadership().append(fence, record);
        } catch (RuntimeException e) {
            String reason = group + " is no longer led here: a record can't be applied: " + e;
            LOG.error("{}. The record: {}", reason, record, e);
            loop.executeUrgent(() -> resign(reason));
            throw new AppendRefused(AppendRefused.Reason.NOT_LEADER, reason);
        }
        touched();
    }

    /** Makes readable what was appended so far, before the turn ends. */
    public void flush() {
        parts.appender().flush();
    }

    public void transfer(NodeId to, CompletableFuture<Void> result) {
        if (parts.seal().isUnderWay()) {
            result.completeExceptionally(
                    new IllegalStateException(group + " is changing its replica set"));
            return;
        }
        parts.handover().begin(to, result);
        touched();
    }

    /** Ends this generation; the result fails if that does not come to be. */
    public void seal(GroupConfiguration next, CompletableFuture<Void> result) {
        if (parts.handover().isUnderWay()) {
            result.completeExceptionally(
                    new IllegalStateException(group + " is transferring leadership"));
            return;
        }
        parts.seal().begin(next, result);
        touched();
    }

    /** Others have sealed the group, and this replica has no state to go on from. */
    public void sealWithoutState(GroupConfiguration next) {
        parts.applier().sealWithoutState(next);
        touched();
    }

    /** Whether it needs another's state to get on. */
    public boolean isBeingFilled() {
        return !stopped && parts.install().isUnderWay();
    }

    /** Who leads, this node maybe, as far as is known. */
    public @Nullable Voter leader() {
        GroupNode node = parts.node();
        GroupMember member = stopped ? null : node.leads() ? node.self() : node.leader();
        return member == null ? null : generation.voters().get(member.number());
    }

    /** Whether some replica leads, this one maybe. */
    public boolean hearsLeader() {
        return !stopped && parts.node().hearsLeader();
    }

    /** Drops what the store has of generations before; with what this turn writes. */
    public void forgetEarlier() {
        parts.rows().deleteEarlier();
        touched();
    }

    /** A frame that another replica sent. */
    public void received(byte[] bytes) {
        if (stopped) {
            return;
        }
        Frames.Frame frame;
        try {
            frame = parts.frames().read(bytes);
        } catch (IllegalArgumentException e) {
            LOG.warn("{}: ignoring a frame: {}", group, e.getMessage());
            return;
        }
        touched();
        for (Message message : frame.messages()) {
            if (!stopped) {
                take(frame.sender(), message);
            }
        }
    }

    /** The link to a node has broken. If it is the leader, the election starts early. */
    public void unreachable(NodeId node) {
        GroupMember awaited = parts.node().leaderOrCandidate();
        if (awaited != null
                && generation.voters().get(awaited.number()).node().equals(node)
                && !awaited.equals(parts.node().self())) {
            parts.node().suspectLeader();
        }
    }

    /**
     * Each follower is the successor for its share of a leader's shards, so they share the loading.
     */
    private boolean hasOtherSuccessor() {
        GroupMember leader = parts.node().leader();
        int followers = generation.voters().size() - 1;
        if (leader == null || parts.node().leads() || followers < 2) {
            return false;
        }
        // The remainder alone would put a follower's share on one of its loops.
        int shard = group.shard().number();
        int rank = (shard + shard / (2 * followers)) % followers;
        return (rank < leader.number() ? rank : rank + 1) != parts.node().self().number();
    }

    /** See {@link KeepAlive#send}. Any thread. */
    public boolean keepAlive() {
        return parts.keepAlive().send();
    }

    /** Whether the shard has recently lost a leader unplanned. Any thread. */
    public boolean isUnstable() {
        return parts.node().backoffFactor() > 1;
    }

    private void take(GroupMember sender, Message message) {
        switch (message) {
            case Message.Raft raft -> parts.intake().take(raft);
            case Message.Part part -> takePart(sender, part);
            case Message.Compare compare -> comparison.take(compare);
            case Message.Digest digest -> comparison.take(sender, digest);
            case Message.Fetch fetch -> {
                long index = parts.applier().applied();
                if (parts.applier().next() != null) {
                    milestones.cannotFill(generation.voters().get(sender.number()).node());
                } else if (parts.node().leads()
                        && fetch.term() == parts.node().term()
                        && index > 0) {
                    // Also before it has committed anything: it may need the replica for that.
                    parts.node().lacksState(sender);
                    write(); // so that all that is applied is in the store
                    parts.send().fetch(sender, fetch, index, parts.node().termOf(index));
                    parts.catchUp().fetched(sender, parts.send().progress(sender));
                }
            }
        }
    }

    private void takePart(GroupMember sender, Message.Part part) {
        if (parts.gate().isStalled()) {
            return; // it is requested again
        }
        try {
            parts.install().take(sender, part);
        } catch (StorageException | IllegalArgumentException e) {
            broken(e);
        }
    }

    /** Something may have changed: this turn gets an end. */
    private void touched() {
        if (!inTurn && !stopped) {
            inTurn = true;
            loop.atTurnEnd(this::endTurn);
        }
    }

    private void endTurn() {
        inTurn = false;
        if (stopped) {
            return;
        }
        if (!parts.gate().isStalled()) {
            parts.appender().replicate(parts.node());
        }
        if (!write()) {
            return; // all are told
        }
        GroupNode.Flush flush = parts.node().nextFlush();
        if (flush != null) {
            parts.gate().whenDurable(() -> parts.node().flushed(flush));
            write(); // if that was now, it may have committed something
        }
        parts.outbox().send();
        try {
            parts.leadership().turnEnded();
        } catch (RuntimeException e) {
            resign(group + " is no longer led here: a state machine callback failed: " + e);
            LOG.error("{}: a state machine callback failed", group, e);
        }
        parts.heap().trim();
        parts.handover().advance();
        parts.seal().advance();
        watch.turnEnded();
    }

    private boolean write() {
        try {
            parts.applier().putApplied();
            parts.gate().write();
            return true;
        } catch (RuntimeException e) {
            LOG.debug("{} could not write", group, e);
            return false;
        }
    }

    /**
     * Steps down in a task of its own, since the caller may be inside a callback of this replica.
     */
    public void resignSoon(String reason) {
        loop.execute(() -> resign(reason));
    }

    private void resign(String reason) {
        if (!stopped) {
            touched();
            if (generation.voters().size() > 1) {
                parts.node().yieldElection();
            }
            parts.leadership().resign(reason);
        }
    }

    private void tick() {
        if (stopped) {
            return;
        }
        beats.atNext(loop, this::tick);
        touched();
        parts.outbox().beat();
        if (hasOtherSuccessor()) {
            parts.node().yieldToSuccessor();
        }
        parts.catchUp().tick();
        parts.upkeep().tick();
        parts.keepAlive().update(parts.node());
        parts.leadership().tick();
        if (parts.upkeep().comparesNow()) {
            comparison.begin();
        }
    }

    /** The state is not what the others have: nothing is taken, voted or served from it. */
    private void isVoid(String why, int leaderTerm) {
        parts.diverged().increment();
        stop(group + " is being rebuilt on this node");
        loop.executeUrgent(() -> milestones.isVoid(why, leaderTerm));
    }

    /** This replica, as the comparison with the others sees it. */
    private final class ComparedState implements ConsistencyCheck.Listener {
        @Override
        public void digest(long index, LongConsumer done) {
            parts.applier()
                    .whenAt(
                            index,
                            () -> {
                                if (write()) {
                                    parts.digest().accept(digest -> tell(digest, done));
                                }
                            });
        }

        private void tell(long digest, LongConsumer done) {
            loop.offer(
                    () -> {
                        if (!stopped) {
                            touched();
                            done.accept(digest);
                        }
                    });
        }

        @Override
        public void agreed() {
            parts.upkeep().agreed();
        }

        @Override
        public void undecided() {
            parts.diverged().increment();
            LOG.error(
                    "{}: replicas have diverged and no quorum agrees on one state. To continue with one node's"
                            + " replica, back up the other nodes' data directories to salvage missing data, then restart"
                            + " those nodes with empty ones",
                    group);
        }

        @Override
        public void differs(long index) {
            isVoid(
                    "its state after entry "
                            + index
                            + " differs from the quorum's for an unknown reason: check for disk and memory errors",
                    parts.node().term());
        }
    }

    /** What is committed can't be written: this copy is of no use any more, the others go on. */
    private void broken(RuntimeException cause) {
        String reason =
                group
                        + " has stopped on this node because a committed entry cannot be applied: "
                        + cause.getMessage()
                        + "; if other nodes run a newer release, upgrade this one; otherwise move its data directory"
                        + " aside so that its replicas are rebuilt";
        LOG.error("{}", reason, cause);
        halt(); // the batch may hold half of it
        loop.executeUrgent(() -> tellStopped(reason));
    }

    /** Ends all, once: nothing is sent, written or taken any more. */
    public void stop(String reason) {
        if (!stopped) {
            halt();
            tellStopped(reason);
        }
    }

    /** Ends all of a group that another one has taken over from: its machine is that one's. */
    public void abandon() {
        if (!stopped) {
            halt();
            parts.leadership().abandon();
        }
    }

    /** Writes what the turn changed. */
    public void finish() {
        if (!stopped) {
            write();
        }
    }

    private void halt() {
        stopped = true;
        parts.upkeep().stopped();
        parts.keepAlive().stop();
        parts.node().stop();
        parts.gate().close();
    }

    private void tellStopped(String reason) {
        parts.handover().stop(reason);
        parts.seal().stop(reason);
        parts.leadership().stop(reason);
    }

    /** Where the replica stands, for people. */
    public String status() {
        GroupNode node = parts.node();
        return "%s in term %d: log %d..%d, committed %d, applied %d%s"
                .formatted(
                        node.state().role(),
                        node.term(),
                        node.log().snapshotIndex() + 1,
                        node.lastIndex(),
                        node.commitIndex(),
                        parts.applier().applied(),
                        stopped ? ", stopped" : "");
    }

    /** The same in numbers, as it was at the last heartbeat. Any thread. */
    public ReplicaStats stats() {
        return parts.upkeep().stats();
    }

    public long installs() {
        return parts.install().completed();
    }
}
