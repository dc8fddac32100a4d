package io.carillon.cluster.replication.raft.adapter;

import io.carillon.cluster.replication.raft.group.Entries;
import io.carillon.cluster.replication.raft.group.GroupMember;
import io.carillon.cluster.replication.raft.message.MessageFactory;
import io.carillon.cluster.replication.raft.message.MessageFactory.Place;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits a leader's repeats of an unanswered request. MicroRaft repeats it after a fifth of a
 * second with the follower's whole backlog, and copies of many megabytes would block all other
 * traffic. On the shard's loop.
 */
public final class EarlyResends {
    /** The assumed throughput: 8 MiB/s, which any network and disk achieve. */
    private static final int BYTES_PER_MILLI = 8 << 10;

    /** How often a request is repeated with all its entries. */
    private static final int FULL_REPEATS = 1;

    /** A large entry's repeat delay: it may queue behind others, and copies add to that. */
    private static final long LARGE_REPEAT_MILLIS = 400;

    private static final long LARGE_REPEAT_MILLIS_MAX = 2_000;

    private final InstantSource clock;
    private final MessageFactory messages;
    private final Map<GroupMember, Sent> last = new HashMap<>();

    private record Sent(int term, long firstIndex, long dueMillis, int repeats) {}

    public EarlyResends(InstantSource clock, MessageFactory messages) {
        this.clock = clock;
        this.messages = messages;
    }

    /** Returns what to send in place of the request, or null if it is too soon. */
    @Nullable AppendEntriesRequest limit(GroupMember to, AppendEntriesRequest request) {
        List<LogEntry> entries = request.getLogEntries();
        if (entries.isEmpty()) {
            return request;
        }
        LogEntry first = entries.getFirst();
        long now = clock.millis();
        Sent before = last.get(to);
        int repeats = 0;
        if (before != null
                && before.term() == request.getTerm()
                && before.firstIndex() == first.getIndex()) {
            if (now < before.dueMillis()) {
                return null;
            }
            repeats = before.repeats() + 1;
        }
        long due = now + Entries.sizeBytes(first) / BYTES_PER_MILLI;
        if (Entries.sizeBytes(first) >= LargeWrites.BYTES_MIN) {
            due += Math.min(LARGE_REPEAT_MILLIS_MAX, (repeats + 1) * LARGE_REPEAT_MILLIS);
        }
        last.put(to, new Sent(request.getTerm(), first.getIndex(), due, repeats));
        if (repeats <= FULL_REPEATS) {
            return request;
        }
        // The follower may be down. Rereading its backlog would fill the heap with large frames.
        Place previous = new Place(request.getPreviousLogIndex(), request.getPreviousLogTerm());
        return messages.append(request, previous, List.of(first));
    }
}
