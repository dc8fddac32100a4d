package io.carillon.simulation.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.simulation.world.SimCluster;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cluster keeps its number of shards, whatever its nodes would choose for a new one. */
class ShardCountTest {
    private final World world = new World(1);
    private final SimCluster cluster = new SimCluster(world);

    @Test
    void joiningNodesAdoptItEvenIfTheyCouldBootstrap() {
        startThree("2");
        awaitShards(2);

        startThree("5");

        awaitShards(2);
        assertEquals(1, cluster.nodes().getFirst().starts());
    }

    @Test
    void anEmptyNodeThatStartsFirstExpelsNoOther() {
        List<SimNode> old = startThree("2");
        awaitShards(2);
        old.forEach(SimNode::kill);
        start("cluster.initialShards", "5");
        world.pass(5_000);

        old.forEach(node -> node.set("cluster.initialShards", "5"));
        old.forEach(SimNode::start);

        awaitShards(2);
        old.forEach(node -> assertEquals(2, node.starts()));
    }

    @Test
    void aStandaloneNodeBringsItsNumberIntoTheCluster() {
        SimNode standalone = cluster.add(Map.of("cluster.initialShards", "2"));
        standalone.start();
        standalone.kill();
        start("cluster.initialShards", "3");
        start("cluster.initialShards", "4");

        standalone.set("cluster.enabled", "true");
        standalone.set("cluster.shards", "2");

        awaitShards(2);
    }

    @Test
    void aNodeThatInsistsOnAnotherNumberIsRejected() {
        List<SimNode> members = startThree("2");
        awaitShards(2);

        SimNode other = start("cluster.shards", "5");
        world.pass(10_000);

        assertFalse(other.isUp());
        assertTrue(other.obstacle().contains("set cluster.shards to 2"), other.obstacle());
        members.forEach(node -> assertTrue(node.isReady() && node.lapses() == 0));
    }

    private List<SimNode> startThree(String initialShards) {
        return Stream.generate(() -> start("cluster.initialShards", initialShards))
                .limit(3)
                .toList();
    }

    private SimNode start(String key, String value) {
        SimNode node = cluster.add(Map.of("cluster.enabled", "true", key, value));
        node.start();
        return node;
    }

    private void awaitShards(int count) {
        world.passUntil(
                60_000,
                () -> {
                    cluster.nodes().forEach(SimNode::start); // as the supervisor does
                    return cluster.nodes().stream().allMatch(SimNode::isReady);
                });
        for (SimNode node : cluster.nodes()) {
            assertTrue(node.isReady(), node.obstacle());
            assertEquals(count, node.core().shards().count());
            assertEquals(0, node.failures());
        }
    }
}
