package io.carillon.cluster.ownership;

import io.carillon.cluster.ShardId;
import java.util.List;
import java.util.SortedMap;

/**
 * The next steps for the voters of all shards.
 *
 * @param begin the moves to begin now
 * @param later how many shards need other voters, but must wait their turn
 * @param blocked the shards that need other voters but cannot get them, by number, with the reason
 */
public record ReassignmentPlan(
        List<Reassignment> begin, int later, SortedMap<ShardId, String> blocked) {

    /** Whether no further move is needed, apart from those that are running. */
    public boolean isSettled() {
        return begin.isEmpty() && later == 0 && blocked.isEmpty();
    }
}
