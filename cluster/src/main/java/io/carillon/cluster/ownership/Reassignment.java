package io.carillon.cluster.ownership;

import io.carillon.cluster.ShardId;
import io.carillon.cluster.Voter;
import java.util.List;

/**
 * A change of a shard's voters: its current generation is sealed, and the next one begins with the
 * new voters.
 *
 * @param generation the one to seal; if it is already sealed, the change does not apply
 * @param from the voters of that generation
 * @param to the voters of the next
 * @param bytesPerSecond the limit for rebuilding new replicas
 * @param reason for the log
 */
public record Reassignment(
        ShardId shard,
        long generation,
        List<Voter> from,
        List<Voter> to,
        long bytesPerSecond,
        String reason) {
    public Reassignment {
        from = List.copyOf(from);
        to = List.copyOf(to);
    }
}
