package io.carillon.cluster.ownership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StabilityTest {
    private static final Ownership SHARD = Cases.led(0, 1, 0, 0, 1, 2);
    private static final Set<NodeId> ALL = Set.of(Cases.node(0), Cases.node(1), Cases.node(2));
    private static final Set<NodeId> TWO = Set.of(Cases.node(0), Cases.node(1));

    private final Stability stability = new Stability();

    @Test
    void aShardWithoutLeaderIsUnstable() {
        assertFalse(stability.check(0, List.of(SHARD.withoutLeader()), ALL));
    }

    @Test
    void aMissingNodeIsAwaitedForAMinute() {
        assertFalse(stability.check(0, List.of(SHARD), TWO));
        assertTrue(stability.check(1_000, List.of(SHARD), ALL));
        assertFalse(stability.check(100_000, List.of(SHARD), TWO));
        assertFalse(stability.check(159_999, List.of(SHARD), TWO));
        assertTrue(stability.check(160_000, List.of(SHARD), TWO));
    }
}
