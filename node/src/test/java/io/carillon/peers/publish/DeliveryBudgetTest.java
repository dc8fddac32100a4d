package io.carillon.peers.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.NodeId;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.peers.publish.DeliveryStream.State;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.ShardMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeliveryBudgetTest {
    private final DeliveryBudget budget = new DeliveryBudget(8 << 20, 64 << 20);

    @Test
    void aMessageForManyShardsCountsOnceUntilTheLastHasIt() {
        Publication large =
                new Publication(
                        Message.of(Topic.of("a"), new byte[1 << 20]),
                        QoS.AT_LEAST_ONCE,
                        false,
                        null);
        PendingDelivery.Copies copies = new PendingDelivery.Copies();
        List<PendingDelivery> deliveries = new ArrayList<>();
        for (int shard = 0; shard < 16; shard++) {
            DeliveryStream stream = new DeliveryStream(shard, new NodeId("n"), budget);
            deliveries.add(
                    new PendingDelivery(large, stream, new ShardMessage.Purpose.Matching(), _ -> {})
                            .sharing(copies));
            stream.add(deliveries.getLast());
        }
        assertEquals(1, budget.total() >> 20);

        PendingDelivery last = deliveries.removeLast();
        last.stream().leader(null);
        deliveries.forEach(each -> each.stream().remove(each));
        assertEquals(last.bytes(), budget.total());
        last.stream().remove(last);
        assertEquals(0, budget.total());
    }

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
