package io.carillon.shard.store;

import io.carillon.record.Bypass;
import io.carillon.record.Chunk;
import io.carillon.record.ChunkHead;
import io.carillon.record.ExpiryMark;
import io.carillon.record.QueueState;
import io.carillon.record.Queued;
import io.carillon.record.ShardRecord.Advance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory part of a session's stored queue: this turn's entries, the finished positions and,
 * while a client is attached, the number of unfinished entries in each chunk in use.
 */
final class SessionQueue {
    /** Beyond this many, a chunk is looked up again when one of its entries is finished. */
    private static final int CHUNKS_MAX = 1_024;

    private static final int[] NO_NUMBERS = {};

    static final class Open {
        private final long end;
        private final long block;
        private int left;

        Open(long end, long block, int left) {
            this.end = end;
            this.block = block;
            this.left = left;
        }

        /** Returns the block that holds some of its messages, or 0. */
        long block() {
            return block;
        }
    }

    final long session;
    private final PositionSet beyond;
    private final PositionSet released;
    private final TreeMap<Long, Open> chunks = new TreeMap<>();
    private final List<Long> removed = new ArrayList<>(0);
    private List<Queued> added = new ArrayList<>(0);
    private int[] numbers = NO_NUMBERS;
    private boolean shares;
    private boolean attached;
    private long head;
    private boolean advanced;

    /** Whether it is in the list of queues that this turn has changed. */
    boolean changed;

    /** The value to store in the next chunk. */
    Bypass bypass = Bypass.CLOSED;

    /** If the last page ended with a whole chunk, the position at which the next chunk starts. */
    long boundary = -1;

    /**
     * The last record with entries of this queue, and the first position that is not readable yet.
     */
    long lastRecord;

    long unreadableFrom;

    /** Null until a message is withheld. */
    @Nullable WithheldRows withheld;

    /** The mark in the progress row; see {@link ExpiryMarks}. */
    @Nullable ExpiryMark expiry;

    /** See {@link QueueState#activeMinute}. */
    long activeMinute;

    SessionQueue(long session, QueueState state) {
        this.activeMinute = state.activeMinute();
        this.session = session;
        this.head = state.head();
        this.expiry = state.expiry();
        this.beyond = PositionSet.of(state.doneBeyond());
        this.released = PositionSet.of(state.released());
    }

    /** All positions below this are finished. */
    long head() {
        return head;
    }

    long doneEnd() {
        return Math.max(head, beyond.end());
    }

    /** The first unfinished position at or after the given one. */
    long nextUnfinished(long seq) {
        return beyond.nextAbsent(Math.max(seq, head));
    }

    /** The end of the run of unfinished positions that contains the given one. */
    long unfinishedEnd(long seq) {
        return beyond.nextRange(seq);
    }

    /** The last unfinished position before {@link #doneEnd}, or -1. */
    long lastGap() {
        return beyond.isEmpty() ? -1 : beyond.lastRange() - 1;
    }

    /** The number of finished ranges beyond the head, which the progress row lists. */
    int holes() {
        return beyond.rangeCount();
    }

    boolean isDone(long seq) {
        return seq < head || beyond.contains(seq);
    }

    boolean isReleased(long seq) {
        return released.contains(seq);
    }

    /** Counts the unfinished positions in a range. */
    int left(long from, long to) {
        long first = Math.max(from, head);
        return first >= to ? 0 : (int) (to - first) - beyond.count(first, to);
    }

    void attach() {
        attached = true;
    }

    /** Frees the chunks of a detached client. They are looked up again on demand. */
    void detach() {
        attached = false;
        chunks.clear();
    }

    /**
     * Adds an entry. {@code number} is that of its message in the open block, or 0 if the entry
     * holds the message.
     */
    void add(Queued queued, int number) {
        if (added.size() == numbers.length) {
            numbers = Arrays.copyOf(numbers, Math.max(1, 2 * numbers.length));
        }
        numbers[added.size()] = number;
        shares |= number != 0;
        added.add(queued);
    }

    int added() {
        return added.size();
    }

    /**
     * Returns the chunk of this turn's entries, or null if there are none or all are already
     * finished.
     */
    @Nullable Chunk take(long block) {
        if (added.isEmpty()) {
            return null;
        }
        List<Queued> entries = added;
        boolean sharing = shares;
        shares = false;
        int[] chunkNumbers = Arrays.copyOf(numbers, entries.size());
        added = new ArrayList<>(attached ? entries.size() : 0);
        numbers = attached ? numbers : NO_NUMBERS;
        long first = entries.getFirst().seq();
        long end = entries.getLast().seq() + 1;
        int left = left(first, end);
        if (left == 0) {
            return null;
        }
        Chunk chunk = new Chunk(session, sharing ? block : 0, entries, chunkNumbers, bypass);
        if (attached && chunks.size() < CHUNKS_MAX) {
            chunks.put(first, new Open(end, chunk.block(), left));
        }
        return chunk;
    }

    /** Remembers a chunk that is being read. */
    void reads(long first, ChunkHead chunk) {
        if (attached && !chunks.containsKey(first)) {
            learn(first, chunk);
            if (chunks.size() > 2 * CHUNKS_MAX) {
                chunks.pollLastEntry(); // a scan is far ahead of the client
            }
        }
    }

    /** Returns true if the entry was added in this turn, and so has no chunk yet. */
    boolean isAdded(long seq) {
        return !added.isEmpty() && seq >= added.getFirst().seq();
    }

    boolean knows(long seq) {
        Map.Entry<Long, Open> chunk = chunks.floorEntry(seq);
        return chunk != null && seq < chunk.getValue().end;
    }

    /**
     * Finishes a position. Its chunk, if it has one yet, must be in memory.
     *
     * @return the chunk if all its entries are now finished, or else null
     */
    @Nullable Open done(long seq) {
        if (isDone(seq)) {
            return null;
        }
        Map.Entry<Long, Open> chunk = isAdded(seq) ? null : chunks.floorEntry(seq);
        released.remove(seq);
        if (seq == head) {
            head = beyond.takeFrom(seq + 1);
        } else {
            beyond.add(seq);
        }
        advanced = true;
        if (chunk == null || seq >= chunk.getValue().end || --chunk.getValue().left > 0) {
            return null;
        }
        chunks.remove(chunk.getKey());
        removed.add(chunk.getKey());
        return chunk.getValue();
    }

    void learn(long first, ChunkHead chunk) {
        long end = first + chunk.count();
        chunks.put(first, new Open(end, chunk.block(), left(first, end)));
    }

    void removeWithheld(long seq, long row) {
        released.remove(seq);
        removed.add(row);
    }

    void stateChanged() {
        advanced = true;
    }

    void startAt(long seq) {
        head = seq;
        advanced = true;
    }

    void release(long seq) {
        released.add(seq);
        advanced = true;
    }

    /** Returns the queue's progress if it has changed in this turn, or else null. */
    @Nullable Advance takeAdvance() {
        if (!advanced) {
            return null;
        }
        advanced = false;
        long[] gone = removed.stream().mapToLong(Long::longValue).toArray();
        removed.clear();
        if (!attached) {
            chunks.clear();
        }
        return new Advance(
                session,
                new QueueState(
                        head,
                        beyond.ranges(),
                        released.ranges(),
                        withheld == null ? null : withheld.state(),
                        expiry,
                        activeMinute),
                gone);
    }
}
