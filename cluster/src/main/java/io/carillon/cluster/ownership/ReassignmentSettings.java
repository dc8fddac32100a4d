package io.carillon.cluster.ownership;

/**
 * The limits on giving shards new voters.
 *
 * @param replicas voters of each shard, where there are as many nodes
 * @param movesMax shards that change at a time
 * @param bytesPerSecond that filling new replicas may take, of all moves together
 */
public record ReassignmentSettings(int replicas, int movesMax, long bytesPerSecond) {
    public ReassignmentSettings {
        if (replicas < 1 || movesMax < 1 || bytesPerSecond < movesMax) {
            throw new IllegalArgumentException(
                    "replication factor, concurrent moves and bandwidth must be positive");
        }
    }

    /** What one move may take, so that all together stay within the budget. */
    long bytesPerSecondEach() {
        return bytesPerSecond / movesMax;
    }
}
