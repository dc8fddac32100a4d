package io.carillon.cluster.replication.raft.adapter;

import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.message.GroupOutbox;
import io.carillon.cluster.replication.raft.message.ReplicaMessage;
import io.carillon.cluster.replication.raft.store.WriteGate;
import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * MicroRaft's outgoing transport. A vote or an acknowledgement is a promise about this node's disk,
 * so it is held back until the sync. A leader's requests promise nothing and leave at once, so that
 * all disks write in parallel.
 */
public final class GatedTransport implements Transport {
    private final GroupOutbox outbox;
    private final WriteGate gate;
    private final LongSupplier lastLogIndex;
    private final BooleanSupplier heartbeat;
    private final EarlyResends resends;
    private final BiFunction<GroupMember, InstallSnapshotRequest, RaftMessage> catchUp;
    private final ElectionTimer electionTimer;
    private final boolean mayBeginEmpty;
    private final BooleanSupplier isInstalling;
    private final boolean holdsBack;

    /**
     * @param heartbeat true while requests without entries should be sent too
     * @param mayBeginEmpty whether a replica without state and log may lead; false if other voters
     *     start with a state
     * @param isInstalling true while the replica has no state, so that it must not lead, whatever
     *     its log contains
     * @param holdsBack false breaks Raft, for the test that proves that the simulator notices
     */
    public GatedTransport(
            GroupOutbox outbox,
            WriteGate gate,
            LongSupplier lastLogIndex,
            BooleanSupplier heartbeat,
            EarlyResends resends,
            BiFunction<GroupMember, InstallSnapshotRequest, RaftMessage> catchUp,
            ElectionTimer electionTimer,
            boolean mayBeginEmpty,
            BooleanSupplier isInstalling,
            boolean holdsBack) {
        this.outbox = outbox;
        this.gate = gate;
        this.lastLogIndex = lastLogIndex;
        this.heartbeat = heartbeat;
        this.resends = resends;
        this.catchUp = catchUp;
        this.electionTimer = electionTimer;
        this.mayBeginEmpty = mayBeginEmpty;
        this.isInstalling = isInstalling;
        this.holdsBack = holdsBack;
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        GroupMember to = (GroupMember) target;
        transmit(
                to,
                message instanceof InstallSnapshotRequest offer
                        ? catchUp.apply(to, offer)
                        : message);
    }

    private void transmit(GroupMember to, RaftMessage message) {
        boolean stands = message instanceof PreVoteRequest || message instanceof VoteRequest;
        boolean isEmpty = !mayBeginEmpty && lastLogIndex.getAsLong() == 0;
        if (stands && (isEmpty || isInstalling.getAsBoolean())) {
            outbox.ask(to); // it has heard from no leader, so the group may have moved on
            return;
        }
        if (message instanceof PreVoteRequest && electionTimer.isRunning()) {
            return;
        }
        if (message instanceof VoteRequest request) {
            electionTimer.requested(request);
        }
        if (message instanceof VoteResponse vote && vote.isGranted()) {
            electionTimer.restart();
        }
        if (isNewsOnly(message) && !heartbeat.getAsBoolean()) {
            return;
        }
        if (message instanceof AppendEntriesRequest request) {
            AppendEntriesRequest limited = resends.limit(to, request);
            if (limited != null) {
                outbox.add(to, new ReplicaMessage.Raft(limited, 0));
            }
            return;
        }
        long hint = message instanceof AppendEntriesFailureResponse ? lastLogIndex.getAsLong() : 0;
        ReplicaMessage.Raft sent = new ReplicaMessage.Raft(message, hint);
        boolean promises =
                !(message instanceof InstallSnapshotRequest)
                        && !(message instanceof TriggerLeaderElectionRequest);
        if (promises && holdsBack) {
            boolean mayWait = isSignOfLife(message);
            gate.whenDurable(
                    () -> {
                        if (mayWait) {
                            outbox.addLazily(to, sent);
                        } else {
                            outbox.add(to, sent);
                        }
                    });
        } else {
            outbox.add(to, sent);
        }
    }

    /**
     * True for a request that only announces a commit, which MicroRaft sends to each follower at
     * once. No follower waits for that, so it is left to the next entry or heartbeat, which halves
     * the frames for a lone message. A request whose response the leader needs has a sequence
     * number.
     */
    private static boolean isNewsOnly(RaftMessage message) {
        return message instanceof AppendEntriesRequest request
                && request.getLogEntries().isEmpty()
                && request.getFlowControlSequenceNumber() == 0;
    }

    /**
     * True for a follower's response to a heartbeat, which only shows that it is alive. It is sent
     * with the follower's own heartbeats, instead of waking both nodes again.
     */
    private static boolean isSignOfLife(RaftMessage message) {
        return message instanceof AppendEntriesSuccessResponse answer
                && answer.getFlowControlSequenceNumber() == 0;
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }
}
