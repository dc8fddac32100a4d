package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.replication.raft.group.ReplicaStats;
import io.carillon.simulation.world.SimNode;
import io.carillon.testing.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where leaders go when nodes are slow or die. Counts Raft terms, in simulated time. */
class LeaderPlacementTest {
    private final Simulation simulation = new Simulation(Seeds.one(7), Simulation.NODES);

    @Test
    void aSlowNodeLeadsNothingUntilItRecovers() {
        found();
        SimNode slow = simulation.nodes().getLast();
        SteadyLoad load = new SteadyLoad(simulation);
        assertTrue(simulation.passUntil(20_000, load::isSubscribed));
        throttle(10, List.of(slow));
        assertEquals(0, led(slow));
        long terms = terms();
        throttle(35, List.of(slow));
        assertEquals(terms, terms(), "no shard moves back");
        assertTrue(simulation.passUntil(40_000, () -> led(slow) > 0));
        assertEquals(List.of(), simulation.world().violations);
    }

    @Test
    void equallyStarvedNodesKeepTheirShards() {
        found();
        long terms = terms();
        throttle(20, simulation.nodes());
        assertEquals(terms, terms());
    }

    @Test
    void aKillCostsOneElectionPerShardAndTheNodeGetsNoneBeforeItIsReady() {
        found();
        SimNode victim = simulation.nodes().getLast();
        long expected = terms() + led(victim);
        victim.crash();
        simulation.pass(20_000);
        assertEquals(expected, terms());
        victim.start();
        assertTrue(simulation.passUntil(40_000, victim::isReady));
        assertEquals(expected, terms());
        assertTrue(simulation.passUntil(20_000, () -> led(victim) > 0));
    }

    private void found() {
        simulation.found();
        assertTrue(
                simulation.passUntil(
                        30_000, () -> simulation.nodes().stream().allMatch(node -> led(node) > 0)));
        simulation.pass(2_000);
    }

    /** The nodes run for 50 ms of every 500. */
    private void throttle(int seconds, List<SimNode> nodes) {
        for (int i = 0; i < 2 * seconds; i++) {
            nodes.forEach(node -> node.pause(450));
            simulation.pass(500);
        }
    }

    private static long led(SimNode node) {
        return node.raft().replicas().stream()
                .filter(each -> each.role() == ReplicaStats.Role.LEADER)
                .count();
    }

    private long terms() {
        return simulation.nodes().getFirst().raft().replicas().stream()
                .mapToLong(ReplicaStats::term)
                .sum();
    }
}
