package io.carillon.node.cluster.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.Ownership;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FullDiskProtocolTest {
    @Test
    void aShardStopsGrowingIfOneOfItsCopiesHasNoRoom() {
        List<Ownership> shards = List.of(shard(0, 1, 2, 3), shard(1, 2, 3, 4), shard(2, 3, 4, 5));
        assertEquals("{}", FullDiskProtocol.heldBy(Set.of(), shards).toString());
        assertEquals("{0, 1}", FullDiskProtocol.heldBy(Set.of(node(2)), shards).toString());
        assertEquals(
                "{0, 2}", FullDiskProtocol.heldBy(Set.of(node(1), node(5)), shards).toString());
    }

    private static Ownership shard(int number, int... nodes) {
        List<Voter> voters =
                IntStream.of(nodes)
                        .mapToObj(each -> new Voter(node(each), new DiskId(0, each)))
                        .toList();
        return Ownership.heard(new ShardId(number), new Epoch(1, 1), node(nodes[0]), voters);
    }

    private static NodeId node(int number) {
        return new NodeId("n" + number);
    }
}
