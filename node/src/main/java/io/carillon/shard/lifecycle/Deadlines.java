package io.carillon.shard.lifecycle;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The next deadlines of sessions: a will to publish, a session to end. On the shard's loop. */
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

    /** Sets the one deadline of a client, or clears it with {@link Long#MAX_VALUE}. */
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

    /** Takes out one client whose deadline has come, or returns null. */
    @Nullable String poll(long nowMillis) {
        if (order.isEmpty() || order.first().atMillis() > nowMillis) {
            return null;
        }
        Deadline due = order.removeFirst();
        byClient.remove(due.clientId());
        return due.clientId();
    }
}
