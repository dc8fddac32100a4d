package io.carillon.shard.store;

import io.carillon.record.Chunk;
import io.carillon.record.ChunkRows;
import io.carillon.record.Queued;
import io.carillon.record.WithheldState;
import io.carillon.session.WithheldMessages;
import io.carillon.storage.Cursor;
import io.carillon.storage.StoreView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores each withheld message of a queue as a chunk of its own, and marks its position as finished
 * in the progress row. So that row stays small, however withheld and delivered messages alternate.
 */
final class WithheldRows implements WithheldMessages {
    /** A key bit that sorts withheld rows behind all regular chunks. */
    private static final long MARK = Long.MIN_VALUE;

    /**
     * Reserved identifiers come from the half of the cycle opposite the queue's current position.
     */
    private static final int ID_RANGE = Queued.PACKET_IDS / 2;

    private final StoreView store;
    private final Journal journal;
    private final SessionQueue queue;
    private final Runnable changed;
    private final Map<Long, Integer> packetIds;
    private final Set<Integer> reserved;

    // Changes that the store may not show yet. Flushing for a read would split an open record.
    private final TreeMap<Long, Queued> added = new TreeMap<>();
    private final Set<Long> removed = new HashSet<>();

    private long messages;
    private long bytes;
    private long firstSeq;
    private long endSeq;
    private long idCounter;

    WithheldRows(
            StoreView store,
            Journal journal,
            SessionQueue queue,
            WithheldState state,
            Runnable changed) {
        this.store = store;
        this.journal = journal;
        this.queue = queue;
        this.changed = changed;
        this.packetIds = new HashMap<>(state.packetIds());
        this.reserved = new HashSet<>(packetIds.values());
        this.messages = state.messages();
        this.bytes = state.bytes();
        this.firstSeq = state.firstSeq();
        this.endSeq = state.endSeq();
        this.idCounter = state.idCounter();
    }

    boolean isEmpty() {
        return messages == 0 && packetIds.isEmpty();
    }

    /**
     * Returns the state to store. Its counter outlives the messages, because after a failover a
     * connection acknowledges a repeated identifier itself.
     */
    @Nullable WithheldState state() {
        if (isEmpty()) {
            return idCounter == 0 ? null : new WithheldState(0, 0, 0, 0, idCounter, Map.of());
        }
        return new WithheldState(
                messages, bytes, firstSeq, endSeq, idCounter, new TreeMap<>(packetIds));
    }

    /** Withholds an entry, and returns its row for the open record. */
    Chunk add(Queued entry) {
        long seq = entry.seq();
        changed.run();
        firstSeq = messages == 0 ? seq : Math.min(firstSeq, seq);
        endSeq = Math.max(endSeq, seq + 1);
        messages++;
        bytes += entry.bytes();
        added.put(seq, entry);
        journal.whenDurable(() -> added.remove(seq));
        Queued marked =
                new Queued(
                        seq | MARK,
                        entry.qos(),
                        entry.retain(),
                        entry.subscriptionIdentifiers(),
                        entry.sharedFilter(),
                        entry.message(),
                        0,
                        entry.retainedWill());
        return new Chunk(queue.session, 0, List.of(marked), new int[1]);
    }

    /** Removes a withheld message; false if there is none at this position. */
    boolean remove(long seq) {
        Queued entry = removed.contains(seq) ? null : find(seq);
        if (entry == null) {
            return false;
        }
        changed.run();
        messages--;
        bytes -= entry.bytes();
        added.remove(seq);
        removed.add(seq);
        journal.whenDurable(() -> removed.remove(seq));
        queue.removeWithheld(seq, seq | MARK);
        return true;
    }

    private @Nullable Queued find(long seq) {
        byte[] row = store.get(Spaces.QUEUES, key(seq));
        return row == null ? added.get(seq) : decode(seq, row);
    }

    @Override
    public List<Queued> read(long fromSeq, long toSeq, int entriesMax, long bytesMax) {
        long from = Math.max(fromSeq, firstSeq);
        long to = Math.min(toSeq, endSeq);
        List<Queued> page = new ArrayList<>();
        if (messages == 0 || from >= to) {
            return page;
        }
        try (Cursor cursor = store.cursor(Spaces.QUEUES, key(from), key(to))) {
            boolean more = cursor.seek(key(from));
            for (long size = 0; page.size() < entriesMax && size < bytesMax; ) {
                long stored = more ? Keys.placeOf(cursor.key()) & ~MARK : to;
                long seq = Math.min(stored, Objects.requireNonNullElse(added.ceilingKey(from), to));
                if (seq == to) {
                    break;
                }
                if (!removed.contains(seq)) {
                    Queued entry =
                            seq == stored
                                    ? decode(seq, cursor.value())
                                    : Objects.requireNonNull(added.get(seq));
                    page.add(queue.isReleased(seq) ? entry.release() : entry);
                    size += entry.bytes();
                }
                more = seq == stored ? cursor.next() : more;
                from = seq + 1;
            }
        }
        if (fromSeq <= firstSeq) { // later reads skip the tombstones
            firstSeq = page.isEmpty() ? to : page.getFirst().seq();
        }
        return page;
    }

    /** Reads the whole queue in the order of positions, given pages of its regular entries. */
    List<Queued> readWith(
            LongFunction<List<Queued>> regular,
            long fromSeq,
            long toSeq,
            int entriesMax,
            long bytesMax) {
        List<Queued> found = new ArrayList<>();
        for (long room = bytesMax; found.size() < entriesMax && room > 0; ) {
            long from = found.isEmpty() ? fromSeq : found.getLast().seq() + 1;
            int max = entriesMax - found.size();
            List<Queued> page = merge(read(from, toSeq, max, room), regular.apply(from));
            if (page.isEmpty()) {
                break;
            }
            found.addAll(page.subList(0, Math.min(max, page.size())));
            room -= page.stream().mapToLong(Queued::bytes).sum();
        }
        return found;
    }

    /** Merges two pages. Stops where the earlier one ends, since more entries may follow it. */
    private static List<Queued> merge(List<Queued> one, List<Queued> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        long last = Math.min(one.getLast().seq(), other.getLast().seq());
        return Stream.concat(one.stream(), other.stream())
                .filter(entry -> entry.seq() <= last)
                .sorted(Comparator.comparingLong(Queued::seq))
                .toList();
    }

    private byte[] key(long seq) {
        return Keys.of(queue.session, seq | MARK);
    }

    private static Queued decode(long seq, byte[] row) {
        return ChunkRows.decode(seq, row, _ -> List.of()).getFirst();
    }

    @Override
    public long messages() {
        return messages;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public long oldestSeq() {
        return messages == 0 ? queue.head() : Math.min(firstSeq, queue.head());
    }

    @Override
    public long regularSeq() {
        return queue.head();
    }

    @Override
    public long endSeq() {
        return endSeq;
    }

    @Override
    public boolean contains(long seq) {
        return queue.isDone(seq);
    }

    @Override
    public int packetId(long seq) {
        return packetIds.getOrDefault(seq, 0);
    }

    @Override
    public boolean isReserved(int packetId) {
        return reserved.contains(packetId);
    }

    @Override
    public int reservations() {
        return packetIds.size();
    }

    @Override
    public void reserve(long seq, int packetId) {
        changed.run();
        packetIds.put(seq, packetId);
        reserved.add(packetId);
    }

    @Override
    public boolean reserveUnused(long seq, long sentSeq) {
        long base = Math.max(sentSeq, queue.head()); // a new leader's sentSeq may lag
        for (int tries = 0; tries < 2 * ID_RANGE; tries++) {
            long position = base + ID_RANGE / 2 + idCounter++ % ID_RANGE;
            int id = Queued.packetIdAt(position);
            // After a crash with a window of nearly 65,535, no identifier is certainly unused.
            if (!isReserved(id) && (tries >= ID_RANGE || !sharesIdWithQueued(position))) {
                reserve(seq, id);
                return true;
            }
        }
        return false;
    }

    private boolean sharesIdWithQueued(long position) {
        for (long seq = position - Queued.PACKET_IDS;
                seq >= queue.head();
                seq -= Queued.PACKET_IDS) {
            if (!queue.isDone(seq)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void unreserve(long seq) {
        Integer id = packetIds.remove(seq);
        if (id != null) {
            changed.run();
            reserved.remove(id);
        }
    }
}
