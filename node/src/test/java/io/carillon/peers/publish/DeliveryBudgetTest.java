package io.carillon.peers.publish;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.peers.publish.DeliveryStream.State;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeliveryBudgetTest {
    private final DeliveryBudget budget = new DeliveryBudget(8 << 20, 64 << 20);

    @Test
    void theAllowedBacklogFollowsTheThroughput() {
        budget.add(State.AVAILABLE, 3_000, 600_000);
        assertFalse(budget.congested());
        assertTrue(budget.lagging(0));
        run(4_000);
        assertFalse(budget.lagging(0));
        assertTrue(budget.lagging(3_000));
        run(100);
        assertTrue(budget.lagging(0));
    }

    @Test
    void anUnavailableShardCausesNoLag() {
        budget.add(State.UNAVAILABLE, 3_000, 600_000);
        assertFalse(budget.lagging(0));
    }

    private void run(int deliveriesPerTick) {
        for (int tick = 0; tick < 10; tick++) {
            IntStream.range(0, deliveriesPerTick).forEach(_ -> budget.completed());
            budget.tick();
        }
    }
}
