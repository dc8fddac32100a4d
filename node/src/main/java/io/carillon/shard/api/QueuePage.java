package io.carillon.shard.api;

import io.carillon.record.Queued;
import java.util.List;
import java.util.Set;

/**
 * A part of a session's queue.
 *
 * @param entries in order; none at the end
 * @param sentSeq entries below this place may have been sent
 * @param endSeq the place behind the last entry of the queue
 * @param withheld the places of entries that were withheld instead of sent
 */
public record QueuePage(List<Queued> entries, long sentSeq, long endSeq, Set<Long> withheld) {
    public boolean isInFlight(Queued entry) {
        return entry.seq() < sentSeq && !withheld.contains(entry.seq());
    }
}
