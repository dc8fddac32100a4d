package io.carillon.shard;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The offline sessions in the heap stay near their limit under any traffic. */
class EvictionPressureTest {
    private static final int DEVICES = 1_000;
    private static final int OFFLINE_MAX = 64;

    private final TestNode node =
            TestNode.start(1, TestNode.evicting(TestNode.SETTINGS, OFFLINE_MAX));

    @AfterEach
    void noTaskFailed() {
        node.assertHealthy();
    }

    private void enroll(int groupSize) {
        for (int i = 0; i < DEVICES; i++) {
            TestClient.durable(node, "d" + i).subscribe("g" + i / groupSize, AT_LEAST_ONCE).leave();
        }
        node.advanceSeconds(3);
    }

    private long inHeap() {
        return DEVICES - node.metrics.sessionsEvicted.get();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 50})
    void aBurstOfCommandsDoesNotLoadTheFleet(int groupSize) {
        enroll(groupSize);
        for (String command : List.of("one", "two")) {
            for (int group = 0; group < DEVICES / groupSize; group++) {
                node.publish("g" + group, command, AT_LEAST_ONCE);
            }
            node.runWithoutSync();
            assertTrue(inHeap() <= 3 * OFFLINE_MAX, inHeap() + " sessions are in the heap");
        }
        node.run();

        for (int i = 0; i < DEVICES; i++) {
            String topic = "g" + i / groupSize;
            assertEquals(
                    List.of(topic + "=one", topic + "=two"),
                    TestClient.durable(node, "d" + i).takeMessages());
        }
    }

    @Test
    void sessionsAreEvictedWhileTheDiskIsFull() {
        node.shards.diskSpace().allowGrowth(false);
        enroll(1);

        assertEquals(OFFLINE_MAX, inHeap());
    }
}
