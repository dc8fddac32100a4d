package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.shard.api.ShardRouter;
import io.carillon.simulation.world.SimCluster;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimOperator;
import io.carillon.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** What a node may do between its start and its first readiness. */
final class RejoinTest {
    private final World world = new World(1);
    private final SimCluster cluster = new SimCluster(world);

    /** A node with a lease publishes for the shards that it leads, so it must know all streams. */
    @Test
    void anEmptyNodeGetsNoLeaseBeforeItsMetadata() {
        SimNode node = start(3).getLast();
        node.crash();
        node.disk().wipe();
        world.pass(6_000);
        node.start();
        cluster.nodes().subList(0, 2).forEach(other -> other.disk().hang(4_000));
        ShardRouter gate = (ShardRouter) node.core().messages();
        await(gate::isInSync);
        assertTrue(node.core().metadata().isReady());
    }

    @Test
    void twoOfThreeAreAQuorumAfterShrinkingFromFive() {
        List<SimNode> nodes = start(5);
        for (SimNode leaving : nodes.subList(3, 5)) {
            await(new SimOperator(leaving).decommission()::isDone);
            leaving.stop();
            await(() -> !leaving.isUp());
        }
        await(() -> nodes.getFirst().members().size() == 3);
        nodes.get(1).crash();
        nodes.get(2).crash();
        nodes.get(1).set("cluster.size", "3");
        nodes.get(1).start();
        await(() -> nodes.get(0).isReady() && nodes.get(1).isReady());
    }

    private List<SimNode> start(int size) {
        for (int i = 0; i < size; i++) {
            cluster.add(
                            Map.of(
                                    "cluster.enabled",
                                    "true",
                                    "cluster.shards",
                                    "2",
                                    "cluster.size",
                                    String.valueOf(size)))
                    .start();
        }
        await(() -> cluster.nodes().stream().allMatch(SimNode::isReady));
        return cluster.nodes();
    }

    private void await(BooleanSupplier condition) {
        assertTrue(world.passUntil(60_000, condition));
    }
}
