package io.carillon.cluster.replication.raft.message;

import io.carillon.cluster.replication.raft.group.GroupId;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.store.Applier;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates MicroRaft's messages for one group, whose members never change. Thread-safe. */
public final class MessageFactory {
    public static final RaftModelFactory MODEL = new DefaultRaftModelFactory();

    private final GroupId group;
    private final RaftGroupMembersView members;

    public MessageFactory(GroupId group, RaftGroupMembersView members) {
        this.group = group;
        this.members = members;
    }

    /** The sequence numbers that match a response to its request. */
    public record Ticket(long query, long flow) {
        public static final Ticket NONE = new Ticket(0, 0);
    }

    /** A position in the log: an entry's index and term. */
    public record Place(long index, int term) {
        static final Place START = new Place(0, 0);
    }

    public AppendEntriesRequest append(
            GroupMember sender,
            int term,
            Place previous,
            long commitIndex,
            Ticket ticket,
            List<LogEntry> entries) {
        return MODEL.createAppendEntriesRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setPreviousLogTerm(previous.term())
                .setPreviousLogIndex(previous.index())
                .setCommitIndex(commitIndex)
                .setQuerySequenceNumber(ticket.query())
                .setFlowControlSequenceNumber(ticket.flow())
                .setLogEntries(entries)
                .build();
    }

    /** Copies a request, replacing its entries and the position that they follow. */
    public AppendEntriesRequest append(
            AppendEntriesRequest like, Place previous, List<LogEntry> entries) {
        return append(
                (GroupMember) like.getSender(),
                like.getTerm(),
                previous,
                like.getCommitIndex(),
                new Ticket(like.getQuerySequenceNumber(), like.getFlowControlSequenceNumber()),
                entries);
    }

    /** Creates a heartbeat. It follows position 0, so that every log accepts it. */
    public AppendEntriesRequest heartbeat(GroupMember sender, int term, Ticket ticket) {
        return append(sender, term, Place.START, 0, ticket, List.of());
    }

    public RaftMessage appended(GroupMember sender, int term, long lastLogIndex, Ticket ticket) {
        return MODEL.createAppendEntriesSuccessResponseBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setLastLogIndex(lastLogIndex)
                .setQuerySequenceNumber(ticket.query())
                .setFlowControlSequenceNumber(ticket.flow())
                .build();
    }

    public AppendEntriesFailureResponse refused(
            GroupMember sender, int term, long expectedNextIndex, Ticket ticket) {
        return MODEL.createAppendEntriesFailureResponseBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setExpectedNextIndex(expectedNextIndex)
                .setQuerySequenceNumber(ticket.query())
                .setFlowControlSequenceNumber(ticket.flow())
                .build();
    }

    /**
     * Creates a leader's offer of a snapshot or, with a chunk, the notice that one is installed.
     *
     * @param cut the last entry that the snapshot contains
     */
    public InstallSnapshotRequest snapshot(
            GroupMember sender, int term, Place cut, Ticket ticket, @Nullable SnapshotChunk chunk) {
        return MODEL.createInstallSnapshotRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setSenderLeader(true)
                .setSnapshotTerm(cut.term())
                .setSnapshotIndex(cut.index())
                .setTotalSnapshotChunkCount(1)
                .setSnapshotChunk(chunk)
                .setSnapshottedMembers(List.of(sender))
                .setGroupMembersView(members)
                .setQuerySequenceNumber(ticket.query())
                .setFlowControlSequenceNumber(ticket.flow())
                .build();
    }

    /** A snapshot's only chunk. */
    public SnapshotChunk chunk(Place cut) {
        return MODEL.createSnapshotChunkBuilder()
                .setIndex(cut.index())
                .setTerm(cut.term())
                .setSnapshotChunkIndex(0)
                .setSnapshotChunkCount(1)
                .setGroupMembersView(members)
                .setOperation(Applier.IN_THE_STORE)
                .build();
    }

    public RaftGroupMembersView members() {
        return members;
    }

    public PreVoteRequest preVote(GroupMember sender, int term, Place last) {
        return MODEL.createPreVoteRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setLastLogTerm(last.term())
                .setLastLogIndex(last.index())
                .build();
    }

    PreVoteResponse preVoted(GroupMember sender, int term, boolean granted) {
        return MODEL.createPreVoteResponseBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setGranted(granted)
                .build();
    }

    public VoteRequest vote(GroupMember sender, int term, Place last, boolean sticky) {
        return MODEL.createVoteRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setLastLogTerm(last.term())
                .setLastLogIndex(last.index())
                .setSticky(sticky)
                .build();
    }

    public VoteResponse voted(GroupMember sender, int term, boolean granted) {
        return MODEL.createVoteResponseBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setGranted(granted)
                .build();
    }

    public TriggerLeaderElectionRequest electNow(GroupMember sender, int term, Place last) {
        return MODEL.createTriggerLeaderElectionRequestBuilder()
                .setGroupId(group)
                .setSender(sender)
                .setTerm(term)
                .setLastLogTerm(last.term())
                .setLastLogIndex(last.index())
                .build();
    }
}
