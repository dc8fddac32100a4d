package io.carillon.shard.work;

import io.carillon.record.Queued;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The newest unread entries of a queue, so that workers that keep up need no disk reads. */
final class QueueTail {
    private static final int ENTRIES_MAX = 2_048;
    private static final long BYTES_MAX = 512 * 1024;

    private final ArrayDeque<Queued> entries = new ArrayDeque<>();
    private long bytes;

    void add(Queued entry) {
        entries.add(entry);
        bytes += entry.bytes();
        while (entries.size() > ENTRIES_MAX || bytes > BYTES_MAX) {
            removeFirst();
        }
    }

    /** Removes the consecutive entries that begin exactly at {@code fromSeq}, and earlier ones. */
    List<Queued> poll(long fromSeq, long endSeq) {
        dropBelow(fromSeq);
        List<Queued> page = new ArrayList<>();
        for (long seq = fromSeq; seq < endSeq && beginsAt(seq); seq++) {
            page.add(removeFirst());
        }
        return page;
    }

    void dropBelow(long seq) {
        while (!entries.isEmpty() && entries.element().seq() < seq) {
            removeFirst();
        }
    }

    private boolean beginsAt(long seq) {
        return !entries.isEmpty() && entries.element().seq() == seq;
    }

    private Queued removeFirst() {
        Queued first = entries.remove();
        bytes -= first.bytes();
        return first;
    }
}
