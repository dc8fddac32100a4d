package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.TestClient.Options;
import io.carillon.shard.store.Spaces;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts the work of a shard that has many sessions or has delivered many messages. */
class AgedStateTest {
    private CountingStore store;
    private TestNode node =
            TestNode.start(1, TestNode.SETTINGS)
                    .reopen(0, TestNode.SETTINGS, each -> store = new CountingStore(each));

    @AfterEach
    void noTaskFailed() {
        node.assertHealthy();
    }

    @Test
    void noReadCoversTheTombstonesOfDeliveredMessages() {
        List<TestClient> backends = List.of(subscriber("a"), subscriber("b"));
        TestClient.durable(node, "idle");
        deliver(2_000, backends);
        restart();
        assertEquals(0, store.reads(Spaces.QUEUES), "the load opens no queue");
        for (String id : List.of("a", "b", "idle")) {
            assertEquals(List.of(), TestClient.durable(node, id).take());
        }
        assertTrue(store.mostTombstones <= 256, store.mostTombstones + " tombstones");
    }

    @Test
    void anUnacknowledgedMessageDoesNotMakeReadsCoverAllThatFollowedIt() {
        TestClient backend = subscriber("a");
        node.publish("t", "stuck", QoS.AT_LEAST_ONCE);
        node.run();
        assertEquals(1, backend.take().size());
        deliver(2_000, List.of(backend));
        restart();
        node.publish("t", "new", QoS.AT_LEAST_ONCE);
        node.run();
        List<String> received = TestClient.durable(node, "a").take();
        assertEquals(2, received.size());
        assertTrue(
                received.get(0).contains("stuck") && received.get(1).contains("new"),
                received.toString());
        assertTrue(store.mostTombstones <= 256, store.mostTombstones + " tombstones");
    }

    @Test
    void massWillsAndMassExpiryRunInSlices() {
        for (int i = 0; i < 1_000; i++) {
            TestClient.connect(node, "d" + i, Options.DURABLE.expiry(600).will("w", "gone", 0));
        }
        restart();
        assertTrue(mostPerTask(node.metrics.wills::sum) <= 64);
        assertEquals(1_000, node.metrics.wills.sum());
        node.clock.advanceMillis(601_000);
        assertTrue(mostPerTask(node.metrics.sessionsExpired::sum) <= 64);
        assertEquals(1_000, node.metrics.sessionsExpired.sum());
        node.assertEmptyStore();
    }

    private long mostPerTask(LongSupplier count) {
        var loop = node.loops.getFirst();
        long most = 0;
        for (long before = count.getAsLong();
                loop.runOne() || loop.endTurn() || node.committer.runTurn();
                before = count.getAsLong()) {
            most = Math.max(most, count.getAsLong() - before);
        }
        return most;
    }

    private TestClient subscriber(String id) {
        return TestClient.durable(node, id).subscribe("t", QoS.AT_LEAST_ONCE);
    }

    private void deliver(int messages, List<TestClient> to) {
        for (int i = 0; i < messages; i++) {
            node.publish("t", "m", QoS.AT_LEAST_ONCE);
            node.run();
            to.forEach(each -> assertEquals(1, each.takeAndAcknowledge().size()));
        }
    }

    private void restart() {
        node = node.reopen(0, TestNode.SETTINGS, each -> store = store.reopened(each));
    }
}
