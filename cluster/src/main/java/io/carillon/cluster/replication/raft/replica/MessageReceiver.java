package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.replication.raft.adapter.GroupNode;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.message.Message;
import io.carillon.cluster.replication.raft.message.MessageFactory;
import io.carillon.cluster.replication.raft.message.MessageFactory.Place;
import io.carillon.cluster.replication.raft.message.MessageFactory.Ticket;
import io.carillon.cluster.replication.raft.message.Outbox;
import io.carillon.cluster.replication.raft.snapshot.SnapshotInstall;
import io.carillon.cluster.replication.raft.store.Applier;
import io.carillon.cluster.replication.raft.store.GroupRows;
import io.carillon.cluster.replication.raft.store.WriteGate;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings what other replicas say to MicroRaft, around what its release 0.7 gets wrong. Each way
 * around has its reason beside it; the simulator fails without it. On the shard's loop.
 */
final class MessageReceiver {
    private final GroupNode node;
    private final Applier applier;
    private final WriteGate gate;
    private final Outbox outbox;
    private final MessageFactory messages;
    private final GroupMember self;
    private final SnapshotInstall install;
    private final IntConsumer isVoid;

    /**
     * @param isVoid told, with the leader's term, that the state is of another history than the log
     *     of who leads; nothing more is to be taken then
     */
    MessageReceiver(
            GroupNode node,
            Applier applier,
            WriteGate gate,
            Outbox outbox,
            MessageFactory messages,
            GroupMember self,
            SnapshotInstall install,
            IntConsumer isVoid) {
        this.node = node;
        this.applier = applier;
        this.gate = gate;
        this.outbox = outbox;
        this.messages = messages;
        this.self = self;
        this.install = install;
        this.isVoid = isVoid;
    }

    void take(Message.Raft raft) {
        RaftMessage message = raft.message();
        if (message instanceof AppendEntriesRequest request) {
            takeEntries(request);
        } else if (message instanceof InstallSnapshotRequest offer) {
            takeOffer(offer);
        } else if (message instanceof AppendEntriesSuccessResponse answer) {
            // One of an earlier term of this leader's is about another log; only newer terms are
            // looked at.
            if (answer.getTerm() >= node.term()) {
                node.progressed(answer);
                node.handle(answer);
            }
        } else if (message instanceof AppendEntriesFailureResponse refusal) {
            if (refusal.getTerm() >= node.term()) {
                node.handle(stepBack(refusal, raft.lastLogIndex()));
            }
        } else if (message instanceof PreVoteResponse vote) {
            // A refusal with a higher term is ignored, so that the longer log, if its term is
            // lower, could never win.
            if (!vote.isGranted() && vote.getTerm() > node.term() + 1 && node.follows()) {
                node.adoptTerm(vote.getTerm());
            }
            node.handlePreVote(vote);
        } else {
            node.handle(message);
        }
    }

    private void takeEntries(AppendEntriesRequest request) {
        if (request.getTerm() < node.term()) {
            node.handle(request); // which refuses it
        } else if (install.isOpen()) {
            node.handle(heartbeat(request, ticketOf(request)));
            install.want((GroupMember) request.getSender());
        } else if (gate.isStalled() && !request.getLogEntries().isEmpty()) {
            node.handle(heartbeat(request, Ticket.NONE)); // the leader repeats the entries
        } else if (isOfAnotherHistory(request)) {
            isVoid.accept(request.getTerm());
        } else if (wouldUncommit(request)) {
            node.handle(heartbeat(request, ticketOf(request)));
            answerHas(request, node.commitIndex());
        } else {
            takeCurrent(request);
        }
    }

    /**
     * If the leader has committed more, MicroRaft takes the end of its request for the commit
     * index, even if that is less than before.
     */
    private boolean wouldUncommit(AppendEntriesRequest request) {
        long end = request.getPreviousLogIndex() + request.getLogEntries().size();
        return end < node.commitIndex() && node.commitIndex() < request.getCommitIndex();
    }

    /**
     * Whether the leader has other entries than those that are applied here. These were committed,
     * so that can't be unless disks have lost what they had: hosts were restored from snapshots, or
     * had no power while not every entry was synced. MicroRaft would cut its log, and skip what
     * comes in place of what it has applied.
     */
    private boolean isOfAnotherHistory(AppendEntriesRequest request) {
        if (isForeign(request.getPreviousLogIndex(), request.getPreviousLogTerm())) {
            return true;
        }
        for (LogEntry entry : request.getLogEntries()) {
            if (entry.getIndex() > applier.applied()) {
                return false;
            }
            if (isForeign(entry.getIndex(), entry.getTerm())) {
                return true;
            }
        }
        return false;
    }

    /** Terms never fall along a log: one above that of the cut can't stand before it. */
    private boolean isForeign(long index, int term) {
        if (index <= GroupRows.FIRST_INDEX || index > applier.applied() || applier.next() != null) {
            return false;
        }
        int own = node.termOf(index);
        long cut = node.log().snapshotIndex();
        return own == 0 ? index < cut && term > node.termOf(cut) : own != term;
    }

    /**
     * A follower does not find the entry at its own cut any more, nor those before, and would
     * refuse for ever what follows on it. All that is cut off is committed, so the leader has it,
     * too: what follows is compared from the cut on.
     */
    private void takeCurrent(AppendEntriesRequest request) {
        RaftLog log = node.log();
        long cut = log.snapshotIndex();
        long previous = request.getPreviousLogIndex();
        if (previous > cut
                || cut == 0
                || (previous == cut
                        && node.lastIndex() == cut
                        && node.termOf(cut) == request.getPreviousLogTerm())
                || log.containsLogEntry(Math.max(1, previous))) {
            node.handle(request);
            return;
        }
        List<LogEntry> behindCut =
                request.getLogEntries().stream().filter(each -> each.getIndex() > cut).toList();
        if (behindCut.isEmpty()) {
            node.handle(heartbeat(request, ticketOf(request)));
            long asked =
                    Math.max(previous + request.getLogEntries().size(), request.getCommitIndex());
            answerHas(request, Math.min(asked, cut)); // more than that the leader may not have
            return;
        }
        int cutTerm = node.termOf(cut);
        LogEntry own = log.getLogEntry(cut + 1);
        if (own == null) {
            node.handle(messages.append(request, new Place(cut, cutTerm), behindCut));
        } else if (own.getTerm() == behindCut.getFirst().getTerm()) {
            // The same entry: it is what the others follow on.
            List<LogEntry> rest = behindCut.subList(1, behindCut.size());
            node.handle(messages.append(request, new Place(cut + 1, own.getTerm()), rest));
        } else {
            if (request.getTerm() > node.term() || !node.follows()) {
                node.adoptTerm(request.getTerm());
            }
            node.truncateFrom(cut + 1);
            node.handle(messages.append(request, new Place(cut, cutTerm), behindCut));
        }
    }

    /** The leader can't serve this replica from its log. */
    private void takeOffer(InstallSnapshotRequest offer) {
        Ticket ticket =
                new Ticket(offer.getQuerySequenceNumber(), offer.getFlowControlSequenceNumber());
        node.handle(heartbeat(offer, ticket));
        if (offer.getTerm() < node.term()) {
            return;
        }
        GroupMember leader = (GroupMember) offer.getSender();
        long index = offer.getSnapshotIndex();
        if (!install.isOpen() && isForeign(index, offer.getSnapshotTerm())) {
            isVoid.accept(offer.getTerm());
        } else if (applier.applied() >= index
                || (!install.isOpen() && node.termOf(index) == offer.getSnapshotTerm())) {
            answerHas(offer, index);
        } else if (applier.next() != null) {
            install.skip(leader, offer.getTerm(), new Place(index, offer.getSnapshotTerm()));
        } else {
            install.want(leader);
        }
    }

    /** What is left of a request that can't be taken: the leader lives. */
    private RaftMessage heartbeat(RaftMessage request, Ticket ticket) {
        return messages.heartbeat((GroupMember) request.getSender(), request.getTerm(), ticket);
    }

    private static Ticket ticketOf(AppendEntriesRequest request) {
        return new Ticket(request.getQuerySequenceNumber(), request.getFlowControlSequenceNumber());
    }

    private void answerHas(RaftMessage request, long index) {
        if (request.getTerm() == node.term()) {
            RaftMessage answer = messages.appended(self, request.getTerm(), index, Ticket.NONE);
            GroupMember leader = (GroupMember) request.getSender();
            gate.whenDurable(() -> outbox.add(leader, new Message.Raft(answer, 0)));
        }
    }

    /**
     * A follower that is behind says where its log ends. Going back to there at once saves a round
     * trip for each entry that it lacks.
     */
    private RaftMessage stepBack(AppendEntriesFailureResponse refusal, long lastLogIndex) {
        LeaderState leader = node.state().leaderState();
        @Nullable FollowerState follower =
                leader == null ? null : leader.getFollowerStateOrNull(refusal.getSender());
        if (follower == null
                || refusal.getTerm() != node.term()
                || refusal.getExpectedNextIndex() != follower.nextIndex()) {
            return refusal;
        }
        // MicroRaft would not go back behind what was acknowledged. But a disk may have lost that,
        // and have an earlier leader's entries in its place: no part of the log is known to match.
        follower.matchIndex(0);
        long next = lastLogIndex + 2; // one is taken off
        if (next >= follower.nextIndex()) {
            return refusal;
        }
        follower.nextIndex(next);
        return messages.refused(
                (GroupMember) refusal.getSender(),
                refusal.getTerm(),
                next,
                new Ticket(
                        refusal.getQuerySequenceNumber(), refusal.getFlowControlSequenceNumber()));
    }
}
