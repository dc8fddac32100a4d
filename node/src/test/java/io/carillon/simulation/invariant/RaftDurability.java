package io.carillon.simulation.invariant;

import io.carillon.cluster.NodeId;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Votes, acknowledgements and commits are durable before they are sent, and a term has one leader.
 */
final class RaftDurability {
    private record TermId(Replica.Group group, int term) {}

    private static final class Term {
        final Map<NodeId, Long> acknowledged = new HashMap<>();
        NodeId leader;
        long committed;
    }

    private final Map<TermId, Term> terms = new HashMap<>();
    private final Consumer<String> report;

    RaftDurability(Consumer<String> report) {
        this.report = report;
    }

    void sent(Replica sender, NodeId to, RaftMessage message) {
        switch (message) {
            case VoteRequest request -> checkVote(sender, request.getTerm(), sender.node());
            case VoteResponse vote when vote.isGranted() -> checkVote(sender, vote.getTerm(), to);
            case AppendEntriesSuccessResponse response -> checkAcknowledgement(sender, response);
            case AppendEntriesRequest request -> checkCommit(sender, request);
            default -> {}
        }
    }

    private void checkVote(Replica voter, int term, NodeId candidate) {
        Replica.Vote stored = voter.durableVote();
        if (stored.term() <= term
                && !stored.equals(new Replica.Vote(term, voter.slotOf(candidate)))) {
            report.accept(
                    "%s votes for %s in term %d, but its disk has %s"
                            .formatted(voter, candidate, term, stored));
        }
    }

    private void checkAcknowledgement(Replica follower, AppendEntriesSuccessResponse response) {
        long index = response.getLastLogIndex();
        // The leader of a later term may have replaced the entry.
        if (!follower.isDurable(index) && follower.durableVote().term() <= response.getTerm()) {
            report.accept(
                    "%s acknowledges entry %d before it is durable".formatted(follower, index));
        }
        termOf(follower, response).acknowledged.merge(follower.node(), index, Math::max);
    }

    private void checkCommit(Replica leader, AppendEntriesRequest request) {
        Term term = termOf(leader, request);
        long index = request.getCommitIndex();
        if (term.leader == null) {
            term.leader = leader.node();
        } else if (!term.leader.equals(leader.node())) {
            report.accept(
                    "%s leads term %d, as does %s"
                            .formatted(leader, request.getTerm(), term.leader));
        } else if (index > term.committed) {
            long replicas =
                    term.acknowledged.values().stream().filter(last -> last >= index).count()
                            + (leader.isDurable(index) ? 1 : 0);
            if (replicas < leader.group().generation().majority()) {
                report.accept(
                        "%s commits entry %d, which is durable on %d replicas"
                                .formatted(leader, index, replicas));
            }
        }
        term.committed = Math.max(term.committed, index);
    }

    private Term termOf(Replica replica, RaftMessage message) {
        return terms.computeIfAbsent(
                new TermId(replica.group(), message.getTerm()), _ -> new Term());
    }
}
