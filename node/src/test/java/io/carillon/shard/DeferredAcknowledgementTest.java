package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A subscriber's PUBACK starts no commit of its own. */
final class DeferredAcknowledgementTest {
    private final TestNode node = TestNode.start(1, TestNode.SETTINGS);
    private final TestClient client =
            TestClient.durable(node, "c").subscribe("t", QoS.AT_LEAST_ONCE);

    @Test
    void aLoneMessageCostsOneRecord() {
        deliver();
        long before = node.log.stats().committedRecords();
        for (int i = 0; i < 10; i++) {
            deliver();
        }
        assertEquals(10, node.log.stats().committedRecords() - before);
    }

    @Test
    void anIdleShardStoresItAfterAWhile() {
        deliver();
        node.clock.advanceMillis(50);
        node.run();
        assertEquals(List.of(), TestClient.durable(node.crash(), "c").takeMessages());
    }

    @Test
    void aDisconnectStoresItAtOnce() {
        deliver();
        client.leave();
        node.run();
        assertEquals(List.of(), TestClient.durable(node.crash(), "c").takeMessages());
    }

    @Test
    void aBacklogDrainsWithoutTheTimer() {
        for (int i = 0; i < 900; i++) {
            node.publish("t", "m", QoS.AT_LEAST_ONCE);
        }
        node.run();
        assertEquals(900, client.acknowledgeAll().size());
    }

    private void deliver() {
        node.publish("t", "m", QoS.AT_LEAST_ONCE);
        node.run();
        assertEquals(1, client.acknowledgeAll().size());
    }
}
