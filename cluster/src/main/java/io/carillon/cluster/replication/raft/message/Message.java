package io.carillon.cluster.replication.raft.message;

import io.microraft.model.message.RaftMessage;

/** A message between replicas of a shard. */
public sealed interface Message {

    /**
     * One of Raft's.
     *
     * @param lastLogIndex with a refusal of entries: where the sender's log ends, so that the
     *     leader need not find it step by step; otherwise 0
     */
    record Raft(RaftMessage message, long lastLogIndex) implements Message {}

    /**
     * A replica asks its leader for the next part of the state.
     *
     * @param transfer the leader's number of the transfer, 0 to begin one
     * @param part from 0
     */
    record Fetch(int term, long transfer, int part) implements Message {}

    /**
     * A part of the state.
     *
     * @param index of the last entry that the state contains
     * @param indexTerm that entry's term
     * @param last true if no part follows
     * @param rows see {@code StateRows}
     */
    record Part(
            int term, long transfer, int part, long index, int indexTerm, boolean last, byte[] rows)
            implements Message {}

    /**
     * The leader asks for a digest of the state as it is right behind an entry. Goes alone, as
     * {@link Digest} does: earlier releases know neither.
     */
    record Compare(int term, long index) implements Message {}

    /** The digest of the sender's state right behind an entry. */
    record Digest(int term, long index, long digest) implements Message {}
}
