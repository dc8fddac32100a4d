package io.carillon.shard.lifecycle;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The next deadline of each offline session: its delayed will, or its expiry. Used on the shard's
 * loop.
 */
final class Deadlines {
    private record Deadline(long atMillis, String clientId) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            return atMillis == other.atMillis
                    ? clientId.compareTo(other.clientId)
                    : Long.compare(atMillis, other.atMillis);
        }
    }

    private final TreeSet<Deadline> order = new TreeSet<>();
    private final Map<String, Deadline> byClient = new HashMap<>();

    /** Sets a client's only deadline, or clears it with {@link Long#MAX_VALUE}. */
    void set(String clientId, long atMillis) {
        Deadline before = byClient.remove(clientId);
        if (before != null) {
            order.remove(before);
        }
        if (atMillis != Long.MAX_VALUE) {
            Deadline deadline = new Deadline(atMillis, clientId);
            byClient.put(clientId, deadline);
            order.add(deadline);
        }
    }

    /** Removes and returns a client whose deadline has passed, or returns null. */
    @Nullable String poll(long nowMillis) {
        if (order.isEmpty() || order.first().atMillis() > nowMillis) {
            return null;
        }
        Deadline due = order.removeFirst();
        byClient.remove(due.clientId());
        return due.clientId();
    }
}
