package io.carillon.admin.rebalance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.Refused;
import io.carillon.api.v1.RebalanceProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalancerTest {
    /** Nodes behind a load balancer, in simulated time. */
    private static final class Nodes implements Rebalancer.Cluster {
        final Map<String, Long> counts = new TreeMap<>(Map.of("a", 3_000L, "b", 3_000L, "c", 0L));
        final Map<String, Long> unmoved = new HashMap<>(counts);

        /** Where a client of that node reconnects. */
        UnaryOperator<String> balancer = _ -> "c";

        long disconnected;
        long millis;
        long excess;

        @Override
        public Map<String, Long> connections() {
            return new TreeMap<>(counts);
        }

        @Override
        public int shed(String node, int max) {
            int count = (int) Math.min(max, unmoved.get(node));
            unmoved.merge(node, (long) -count, Long::sum);
            counts.merge(node, (long) -count, Long::sum);
            for (int i = 0; i < count; i++) {
                counts.computeIfPresent(balancer.apply(node), (_, now) -> now + 1);
            }
            disconnected += count;
            assertTrue(disconnected <= 5 + millis * 50 / 1_000, "at most 50 per second");
            return count;
        }

        @Override
        public void pause(long more) {
            millis += more;
        }

        @Override
        public void report(RebalanceProgress progress) {
            excess = progress.getExcess();
        }
    }

    private final Nodes nodes = new Nodes();
    private final Rebalancer rebalancer = new Rebalancer(nodes, 50, 10);

    @Test
    void leastConnectionsMovesOnlyTheExcess() throws Exception {
        rebalancer.run(false);
        assertEquals(Map.of("a", 2_000L, "b", 2_000L, "c", 2_000L), nodes.counts);
        assertEquals(2_000, nodes.disconnected);
    }

    @Test
    void roundRobinReachesTheTolerance() throws Exception {
        AtomicInteger turn = new AtomicInteger();
        nodes.balancer = _ -> List.of("a", "b", "c").get(turn.getAndIncrement() % 3);
        rebalancer.run(false);
        nodes.counts.values().forEach(count -> assertEquals(2_000, count, 200));
    }

    @ParameterizedTest
    @CsvSource({"true, without stickiness", "false, did not reconnect"})
    void aRoundThatDoesNotHelpIsTheLast(boolean sticky, String cause) {
        nodes.balancer = node -> sticky ? node : "nowhere";
        String message = assertThrows(Refused.class, () -> rebalancer.run(false)).getMessage();
        assertTrue(message.contains(cause), message);
        assertEquals(500, nodes.disconnected);
    }

    @Test
    void itStopsWhenANodeFails() {
        nodes.balancer =
                _ -> {
                    nodes.counts.remove("c");
                    return "a";
                };
        String message = assertThrows(Refused.class, () -> rebalancer.run(false)).getMessage();
        assertTrue(message.contains("changed to [a, b]"), message);
    }

    @Test
    void aDryRunOnlyReports() throws Exception {
        rebalancer.run(true);
        assertEquals(2_000, nodes.excess);
        assertEquals(0, nodes.disconnected);
    }
}
