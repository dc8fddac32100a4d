package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.shard.api.SinkSession;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.stream.StreamId;
import io.carillon.topic.PartitionRange;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionPlacementTest {
    @Test
    void addedPartitionsUseEveryShardOnce() {
        assertEquals(
                16,
                IntStream.range(0, 16)
                        .map(index -> Shards.number(SinkSession.clientId("history", index, 1), 16))
                        .distinct()
                        .count());
        assertEquals(
                16,
                IntStream.range(0, 16)
                        .map(
                                index ->
                                        WorkQueueSpec.Partition.of(
                                                        "jobs", index, id -> Shards.number(id, 16))
                                                .shard())
                        .distinct()
                        .count());
    }

    @Test
    void onlyNewStreamsLeaveShard0() {
        assertEquals(0, new StreamId("line", 0, 1, false, 0).shardOf(0, 16));
        assertEquals(
                16,
                IntStream.range(0, 200)
                        .map(i -> new StreamId("line" + i, 0, 1, true, 0).shardOf(0, 16))
                        .distinct()
                        .count());
    }

    @Test
    void keysMoveOnlyToAddedPartitionsAndEvenly() {
        int[] keys = new int[10];
        for (int i = 0; i < 10_000; i++) {
            int hash = ("dev/" + i).hashCode();
            int after = PartitionRange.indexOf(hash, 3, 10);
            assertTrue(after >= 5 || after == PartitionRange.indexOf(hash, 3, 5));
            keys[after]++;
        }
        Arrays.stream(keys).forEach(count -> assertEquals(1_000, count, 150));
    }
}
