package io.carillon.cluster.ownership;

import io.carillon.cluster.ShardId;
import java.util.List;
import java.util.SortedMap;

/**
 * The outcome of a drain.
 *
 * @param moved the shards that were transferred, in that order
 * @param left the shards that this node still leads, by number, each with the reason
 * @param millis how long it took
 */
public record DrainReport(List<ShardId> moved, SortedMap<ShardId, String> left, long millis) {

    public boolean isComplete() {
        return left.isEmpty();
    }
}
