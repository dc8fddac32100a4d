package io.carillon.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.Finding;
import io.carillon.api.v1.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardChecklistTest {
    @Test
    void moreNodesThanShardsAreReported() {
        assertEquals(List.of(), check(3, 0, 0, 0));
        assertTrue(check(4, 0, 0, 0).toString().contains("more nodes (4) than shards (3)"));
    }

    @Test
    void aHotShardIsNamed() {
        assertTrue(check(3, 500, 9_000, 500).toString().contains("Shard 1 on node n1 handles 90%"));
    }

    @Test
    void evenOrLightLoadsAreNot() {
        assertEquals(List.of(), check(3, 8_000, 9_000, 7_000));
        assertEquals(List.of(), check(3, 0, 900, 0));
    }

    private static List<Finding> check(int nodes, int... rates) {
        return ShardChecklist.check(
                Cluster.newBuilder().setSize(nodes).setHasMajority(true).build(),
                IntStream.range(0, rates.length)
                        .mapToObj(
                                i ->
                                        Shard.newBuilder()
                                                .setNumber(i)
                                                .setLeader("n" + i)
                                                .setRequestsPerSecond(rates[i])
                                                .build())
                        .toList());
    }
}
