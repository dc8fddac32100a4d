package io.carillon.cluster.replication.raft.adapter;

import io.carillon.cluster.replication.raft.group.Entries;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.group.GroupOperation;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.cluster.replication.raft.message.MessageFactory;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.CandidateState;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.impl.task.LeaderElectionTask;
import io.microraft.model.log.BaseLogEntry;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the MicroRaft node of a group, whose members never change. On the shard's loop.
 *
 * <p>It uses MicroRaft's internal packages where its API is insufficient, so the version is pinned.
 */
public final class GroupNode {
    /** The limit on a leader's uncommitted entries, including those of earlier leaders. */
    static final int PENDING_ENTRIES_MAX = 1_024;

    /** How many committed entries a follower may lack and still count as in sync. */
    private static final int LAG_ENTRIES_MAX = 128;

    /**
     * The first leader after a restart of the whole cluster skips this many terms. If the disks
     * were rolled back, a replica that was rolled back less could otherwise have different entries
     * with the same or later terms.
     */
    private static final int TERMS_SKIPPED = 64;

    private static final int SILENT_TIMEOUTS = 5;

    /** Multiplies timeouts while large entries delay the links that carry the heartbeats. */
    private static final int LARGE_ENTRY_SLOWDOWN = 4;

    private final RaftNodeImpl node;
    private final LoopExecutor executor;
    private final ScaledClock clock;
    private final long storedCommitIndex;
    private final MessageFactory messages;
    private final ElectionTimer electionTimer;
    private final long silenceMillisMax;

    /** For each follower whose link has broken, the time of its last response before that. */
    private final Map<RaftEndpoint, Long> unreachableSince = new HashMap<>();

    private boolean mayRepeatTerms;
    private @Nullable LeaderState markedState;
    private long markedIndex;
    private int adaptedTerm;
    private boolean writesLargeEntries;

    public GroupNode(
            RaftNode.RaftNodeBuilder builder,
            LoopExecutor executor,
            ScaledClock clock,
            MessageFactory messages,
            ElectionTimer electionTimer) {
        this.node = (RaftNodeImpl) builder.setExecutor(executor).setClock(clock).build();
        this.clock = clock;
        this.executor = executor;
        this.messages = messages;
        this.electionTimer = electionTimer;
        this.silenceMillisMax =
                TimeUnit.SECONDS.toMillis(node.getConfig().getLeaderHeartbeatTimeoutSecs());
        this.storedCommitIndex = commitIndex();
        this.mayRepeatTerms = term() > 0;
        executor.onCut(() -> LogHead.repair(log()));
    }

    /**
     * Returns MicroRaft's configuration, with times in units of its scaled clock.
     *
     * @param storedEntries must fit into its log, even if they were written under a higher limit
     */
    public static RaftConfig config(RaftSettings settings, int storedEntries) {
        RaftSettings.Timing timing = settings.timing();
        long timeoutPeriods =
                Math.max(2, Math.ceilDiv(timing.electionTimeoutMillis(), timing.heartbeatMillis()));
        return RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(timeoutPeriods)
                .setLeaderElectionTimeoutMillis(1_000)
                .setAppendEntriesRequestBatchSize(PENDING_ENTRIES_MAX)
                .setMaxPendingLogEntryCount(PENDING_ENTRIES_MAX)
                .setCommitCountToTakeSnapshot(
                        Math.max(
                                settings.retention().entriesMax(),
                                storedEntries - PENDING_ENTRIES_MAX))
                .setTransferSnapshotsFromFollowersEnabled(false)
                .setRaftNodeReportPublishPeriodSecs(3_600)
                .build();
    }

    /**
     * Joins the group.
     *
     * @param timeouts for how many election timeouts other replicas may stand for election first
     */
    public void start(int timeouts) {
        electionTimer.leave(timeouts);
        executor.inline(node::start);
    }

    /** Runs no further task, so the node appears to have crashed. */
    public void stop() {
        executor.close();
    }

    /** At each heartbeat: adapts the timeouts to the load, and to how stable the leadership is. */
    public void adaptTimeouts(boolean largeEntries) {
        writesLargeEntries = largeEntries;
        adaptTimeouts();
    }

    private void adaptTimeouts() {
        if (hearsLeader()) {
            adaptedTerm = term();
            electionTimer.led(term());
            int factor = Math.max(backoffFactor(), writesLargeEntries ? LARGE_ENTRY_SLOWDOWN : 1);
            clock.slowDown(leadsBareQuorum() ? ElectionBackoff.FACTOR_MAX : factor);
        }
    }

    /**
     * True if the followers beyond a quorum are far behind, unreachable, or fell silent well before
     * the others. Nothing can be committed without this node then, so stepping down over a slow
     * follower would only reload the shard.
     */
    private boolean leadsBareQuorum() {
        LeaderState leader = state().leaderState();
        int needed = state().logReplicationQuorumSize() - 1;
        if (leader == null || needed == 0) {
            return false;
        }
        long newest = 0;
        for (FollowerState follower : leader.getFollowerStates().values()) {
            newest = Math.max(newest, follower.responseTimestamp());
        }
        int responding = 0;
        for (var each : leader.getFollowerStates().entrySet()) {
            FollowerState follower = each.getValue();
            if (isCaughtUp(follower)
                    && unreachableSince.getOrDefault(each.getKey(), Long.MIN_VALUE)
                            != follower.responseTimestamp()
                    && newest - follower.responseTimestamp()
                            < silenceMillisMax / clock.slowdown()) {
                responding++;
            }
        }
        return responding == needed;
    }

    /** Stops counting on a follower whose link has broken, until it responds again. */
    public void suspectFollower(GroupMember member) {
        LeaderState leader = state().leaderState();
        FollowerState follower = leader == null ? null : leader.getFollowerStates().get(member);
        if (follower != null) {
            unreachableSince.put(member, follower.responseTimestamp());
            adaptTimeouts();
        }
    }

    private boolean isCaughtUp(FollowerState follower) {
        return follower.matchIndex() > 0
                && commitIndex() - follower.matchIndex() <= LAG_ENTRIES_MAX;
    }

    /** How many times longer than configured the timeouts are now. Any thread. */
    public int backoffFactor() {
        return electionTimer.backoffFactor();
    }

    /**
     * Cuts the leader's timeout short. Its next heartbeat undoes that, and the pre-vote protects a
     * leader that a quorum still hears.
     */
    public void suspectLeader() {
        long remaining =
                TimeUnit.SECONDS.toMillis(ElectionTimer.SUSPECT_HEARTBEATS) / clock.slowdown();
        clock.advance(silenceMillisMax - remaining);
        electionTimer.suspect();
    }

    /** At each heartbeat of a follower that is not the leader's designated successor. */
    public void yieldToSuccessor() {
        if (hearsLeader()) {
            electionTimer.yieldToSuccessor();
        }
    }

    /** Positive if this replica's log is the more complete one. */
    private int compareLog(int otherTerm, long otherIndex) {
        int byTerm = Integer.compare(termOf(lastIndex()), otherTerm);
        return byTerm == 0 ? Long.compare(lastIndex(), otherIndex) : byTerm;
    }

    /** Both candidates of a split vote come to the same result, however slow their link is. */
    private boolean losesTo(VoteRequest rival) {
        int byLog = compareLog(rival.getLastLogTerm(), rival.getLastLogIndex());
        return byLog == 0
                ? ((GroupMember) rival.getSender()).number()
                        < ((GroupMember) node.getLocalEndpoint()).number()
                : byLog < 0;
    }

    public void handle(RaftMessage message) {
        if (message instanceof VoteRequest request) {
            electionTimer.requested(request);
            if (request.getTerm() == term() && losesTo(request)) {
                electionTimer.concede();
            }
        } else if (message instanceof VoteResponse vote && !vote.isGranted()) {
            electionTimer.refused();
        } else if (message instanceof PreVoteRequest candidate
                && compareLog(candidate.getLastLogTerm(), candidate.getLastLogIndex()) > 0) {
            electionTimer.stopYielding();
        }
        executor.inline(() -> node.handle(message));
        if (adaptedTerm != term()) {
            adaptTimeouts(); // a new leader may stall before its first heartbeat
        }
    }

    /** Whether an entry would be appended now, which it is not during a leadership transfer. */
    public boolean takesEntries() {
        return leads() && state().leadershipTransferState() == null;
    }

    /**
     * Handles a response to this replica's pre-vote, and skips terms if {@link #TERMS_SKIPPED}
     * applies.
     */
    public void handlePreVote(PreVoteResponse vote) {
        if (electionTimer.isRunning()) {
            return; // a late one, which would depose the candidate that this replica has voted for
        }
        CandidateState votes = state().preCandidateState();
        if (votes == null
                || !vote.isGranted()
                || vote.getTerm() < term()
                || !mayRepeatTerms
                || commitIndex() > storedCommitIndex) {
            handle(vote);
            return;
        }
        votes.grantVote(vote.getSender());
        if (votes.isMajorityGranted() && follows()) {
            mayRepeatTerms = false;
            node.toFollower(term() + TERMS_SKIPPED);
            executor.inline(new LeaderElectionTask(node, true));
        }
    }

    /** Appends an entry, and returns false if MicroRaft does not accept it. */
    public boolean replicate(GroupOperation operation) {
        long before = lastIndex();
        executor.inline(() -> node.replicate(operation));
        return lastIndex() > before;
    }

    /**
     * Sends the commit index to followers now, instead of with the next heartbeat. A follower with
     * an unanswered request is left for a later call.
     *
     * @param told the followers that have been notified; this call adds to it
     */
    public void sendCommitIndex(Set<GroupMember> told) {
        LeaderState leader = state().leaderState();
        if (leader == null) {
            return;
        }
        leader.getFollowerStates()
                .forEach(
                        (slot, follower) -> {
                            if (!follower.isRequestBackoffSet() && told.add((GroupMember) slot)) {
                                executor.heartbeat(
                                        () ->
                                                executor.inline(
                                                        () -> node.sendAppendEntriesRequest(slot)));
                            }
                        });
    }

    /**
     * Sends a heartbeat to followers with an unanswered request. MicroRaft sends them nothing until
     * they respond, so one that is busy with a large entry would start an election.
     */
    public void reassure() {
        LeaderState leader = state().leaderState();
        if (leader == null) {
            return;
        }
        leader.getFollowerStates()
                .forEach(
                        (slot, follower) -> {
                            if (follower.isRequestBackoffSet()) {
                                RaftMessage sign =
                                        messages.heartbeat(
                                                self(), term(), MessageFactory.Ticket.NONE);
                                executor.heartbeat(() -> node.send(slot, sign));
                            }
                        });
    }

    /** A follower has acknowledged more of the log, so it may get the next entries at once. */
    public void progressed(AppendEntriesSuccessResponse answer) {
        LeaderState leader = state().leaderState();
        FollowerState follower =
                leader == null ? null : leader.getFollowerStateOrNull(answer.getSender());
        if (follower != null && answer.getLastLogIndex() > follower.matchIndex()) {
            follower.resetRequestBackoff();
        }
    }

    /** Completes when the target leads, and fails if the transfer does. */
    public CompletableFuture<?> transferTo(GroupMember target) {
        CompletableFuture<?>[] result = new CompletableFuture<?>[1];
        executor.inline(() -> result[0] = node.transferLeadership(target));
        CompletableFuture<?> transfer = result[0];
        return transfer == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the replica stopped"))
                : transfer;
    }

    /** Compacts the log up to the last applied entry. The state in the store is the snapshot. */
    public void cut() {
        if (log().snapshotIndex() < state().lastApplied()) {
            executor.inline(node::takeSnapshot);
        }
    }

    /**
     * Limits the entries that are kept before the compaction point, which MicroRaft bounds only by
     * their number.
     *
     * @param bytes the amount that is kept in any case
     * @param lagBytesMax a follower that lacks more needs a snapshot; a silent one gets a quarter
     * @return the last index that was dropped, or 0
     */
    public long trimTail(long bytes, long lagBytesMax) {
        long cut = log().snapshotIndex();
        long first = tailStart(cut, bytes);
        LeaderState leader = state().leaderState();
        if (leader != null) {
            for (FollowerState follower : leader.getFollowerStates().values()) {
                long match = follower.matchIndex();
                boolean silent =
                        clock.millis() - follower.responseTimestamp()
                                > SILENT_TIMEOUTS * silenceMillisMax;
                if (match > 0
                        && match < first
                        && match >= tailStart(cut, silent ? lagBytesMax / 4 : lagBytesMax)) {
                    first = match;
                }
            }
        }
        if (first <= 1 || !log().containsLogEntry(first - 1)) {
            return 0;
        }
        LogHead.dropUntil(log(), first - 1);
        return first - 1;
    }

    /** The first index from which the entries up to the compaction point fit into {@code bytes}. */
    private long tailStart(long cut, long bytes) {
        long index = cut;
        for (long room = bytes; index > 0 && log().containsLogEntry(index); index--) {
            room -= Entries.sizeBytes(log().getLogEntry(index));
            if (room < 0) {
                break;
            }
        }
        return index + 1;
    }

    /** The last entry that a follower is known to have; 0 if this node does not lead. */
    public long matchIndex(GroupMember member) {
        LeaderState leader = state().leaderState();
        return leader == null ? 0 : leader.getFollowerState(member).matchIndex();
    }

    /** Lets the followers time out and stand for election before this replica does. */
    public void yieldElection() {
        electionTimer.leave(backoffFactor() + 1);
    }

    /** Stops leading, without choosing a successor. */
    public void stepDown() {
        if (leads()) {
            node.toFollower(term());
        }
    }

    /** The followers that respond and lack few or no entries; empty if this node does not lead. */
    public Set<GroupMember> inSync() {
        LeaderState leader = state().leaderState();
        if (leader == null) {
            return Set.of();
        }
        long now = clock.millis();
        long silenceMax =
                silenceMillisMax / clock.slowdown(); // backoff must not hide a dead follower
        Set<GroupMember> inSync = new HashSet<>();
        leader.getFollowerStates()
                .forEach(
                        (slot, follower) -> {
                            if (isCaughtUp(follower)
                                    && now - follower.responseTimestamp() < silenceMax) {
                                inSync.add((GroupMember) slot);
                            }
                        });
        return inSync;
    }

    /** Marks a follower without state as out of sync, whatever it has acknowledged before. */
    public void lacksState(GroupMember member) {
        LeaderState leader = state().leaderState();
        if (leader != null) {
            leader.getFollowerState(member).matchIndex(0);
        }
    }

    /**
     * The replicas that have the leader's whole log on disk, possibly including the leader; empty
     * if this node does not lead.
     */
    public Set<GroupMember> complete() {
        LeaderState leader = state().leaderState();
        Set<GroupMember> complete = new HashSet<>();
        if (leader != null) {
            if (leader.flushedLogIndex() == lastIndex()) {
                complete.add(self()); // not implied, because the followers alone can be a quorum
            }
            leader.getFollowerStates()
                    .forEach(
                            (slot, follower) -> {
                                if (follower.matchIndex() == lastIndex()) {
                                    complete.add((GroupMember) slot);
                                }
                            });
        }
        return complete;
    }

    /** Becomes a follower in a term that another node has reported. */
    public void adoptTerm(int term) {
        node.toFollower(term);
    }

    /**
     * Restarts the pre-vote once the leader has timed out. MicroRaft does not repeat it within a
     * term if the leader reappeared during the first one.
     */
    public void unblockElection() {
        if (state().role() == RaftRole.FOLLOWER
                && state().leader() != null
                && state().preCandidateState() != null
                && node.isLeaderHeartbeatTimeoutElapsed()) {
            executor.inline(
                    () -> {
                        node.leader(null);
                        node.runPreVote();
                    });
        }
    }

    /**
     * The end of the leader's log, to be passed to {@link #flushed} once it is durable; null if it
     * has not advanced since the last call.
     */
    public @Nullable Flush nextFlush() {
        LeaderState leader = state().leaderState();
        if (leader == null) {
            return null;
        }
        long last = lastIndex();
        if (leader.equals(markedState) && last == markedIndex) {
            return null;
        }
        markedState = leader;
        markedIndex = last;
        return new Flush(leader, last);
    }

    /** The leader's own acknowledgement of its entries up to an index. */
    public record Flush(LeaderState leader, long index) {}

    /** Counts the leader's own log as durable up to that index. */
    public void flushed(Flush flush) {
        LeaderState leader = state().leaderState();
        if (leader == null
                || !leader.equals(flush.leader())
                || flush.index() <= leader.flushedLogIndex()) {
            return;
        }
        leader.flushedLogIndex(flush.index());
        node.tryAdvanceCommitIndex();
    }

    /** Removes the entries from that index on, which conflict with the leader's. */
    public void truncateFrom(long index) {
        log().truncateEntriesFrom(index);
        state().invalidateFuturesFrom(index, new IndeterminateStateException());
    }

    public GroupMember self() {
        return (GroupMember) node.getLocalEndpoint();
    }

    public boolean leads() {
        return state().leaderState() != null;
    }

    public boolean follows() {
        return state().role() == RaftRole.FOLLOWER;
    }

    public int term() {
        return state().term();
    }

    /** Whether this node leads, or has recently heard from the leader. */
    public boolean hearsLeader() {
        return leads() || (leader() != null && !node.isLeaderHeartbeatTimeoutElapsed());
    }

    public @Nullable GroupMember leader() {
        return (GroupMember) state().leader();
    }

    /** The leader, or else the candidate that has this replica's vote. Backoff protects both. */
    public @Nullable GroupMember leaderOrCandidate() {
        return leader() != null ? leader() : (GroupMember) state().votedEndpoint();
    }

    public long commitIndex() {
        return state().commitIndex();
    }

    public long lastIndex() {
        return log().lastLogOrSnapshotIndex();
    }

    /** The term of an entry in the log or at its compaction point; otherwise 0. */
    public int termOf(long index) {
        BaseLogEntry entry =
                index == log().snapshotIndex()
                        ? log().snapshotEntry()
                        : index < 1 ? null : log().getLogEntry(index);
        return entry == null ? 0 : entry.getTerm();
    }

    public RaftLog log() {
        return state().log();
    }

    public RaftState state() {
        return node.state();
    }
}
