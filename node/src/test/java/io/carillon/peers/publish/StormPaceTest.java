package io.carillon.peers.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.NodeId;
import io.carillon.loop.ManualClock;
import io.carillon.loop.ManualLoop;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.ConnectAdmission;
import io.carillon.shard.MessageLag;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.ShardMessage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sixteen shards answer CONNECTs in 20 ms. Each device then sends its status to the same shard. */
final class StormPaceTest {
    private static final int SHARDS = 16;
    private static final int STEP_MILLIS = 20;
    private static final int FLEET = 20_000;
    private static final Publication STATUS =
            new Publication(
                    Message.of(Topic.of("status"), new byte[6]), QoS.AT_LEAST_ONCE, true, null);

    private final ManualClock clock = new ManualClock(0);
    private final ManualLoop loop = new ManualLoop("link-1", clock);
    private final DeliveryBudget budget = new DeliveryBudget(8 << 20, 64 << 20);
    private final DeliveryStream backend = new DeliveryStream(0, new NodeId("n"), budget);
    private final Queue<Device> admitted = new ArrayDeque<>();
    private final Queue<PendingDelivery> statuses = new ArrayDeque<>();
    private int connected;
    private int backlogMax;

    private final MessageLag lag =
            new MessageLag() {
                @Override
                public boolean lagging() {
                    return budget.lagging(0);
                }

                @Override
                public long backlogMillis() {
                    return budget.backlogMillis();
                }
            };

    @ParameterizedTest
    @ValueSource(ints = {200, 1_000, 5_000})
    void connectsFollowThePaceOfAnOverloadedReceiver(int storedPerSecond) {
        long idealMillis = 1_000L * FLEET / storedPerSecond;

        long millis = storm(storedPerSecond);

        assertEquals(FLEET, connected);
        assertTrue(backlogMax <= 3_000, backlogMax + " statuses waited at once");
        assertTrue(millis <= 1.5 * idealMillis, millis + " ms instead of " + idealMillis);
    }

    @Test
    void connectsThatWaitForTheirWillsAreNotTakenForStalled() {
        steadyTraffic(600, 4);
        ConnectAdmission<Device> shard =
                ConnectAdmission.forOneOf(SHARDS, loop, lag, 60_000, _ -> connected++);

        IntStream.range(0, 1_000).forEach(_ -> shard.offer(new Device()));
        steadyTraffic(0, 4);

        assertEquals(16, connected);
    }

    @Test
    void aReceiverThatStallsSoonDelaysNoConnect() {
        steadyTraffic(100, 100);

        long millis = storm(0);

        assertEquals(FLEET, connected);
        assertTrue(millis <= 2_500, millis + " ms");
    }

    @Test
    void aHundredSlowUploadsAreNoOverload() {
        steadyTraffic(100, 1);

        assertEquals(0, budget.backlogMillis());
    }

    @Test
    void acknowledgedMessagesBehindAHeldOneAreNoBacklog() {
        steadyTraffic(1, 10);
        statuses.remove();

        for (int i = 0; i < 100; i++) {
            IntStream.range(0, 10).forEach(_ -> publish());
            step(10);
            assertEquals(0, budget.backlogMillis());
        }
    }

    private void steadyTraffic(int backlog, int perStep) {
        IntStream.range(0, backlog).forEach(_ -> publish());
        for (int i = 0; i < 100; i++) {
            IntStream.range(0, perStep).forEach(_ -> publish());
            step(perStep);
        }
    }

    private void publish() {
        PendingDelivery status =
                new PendingDelivery(STATUS, backend, new ShardMessage.Purpose.Matching(), _ -> {});
        backend.add(status);
        statuses.add(status);
    }

    /** Returns the time until all devices are connected. */
    private long storm(int storedPerSecond) {
        List<ConnectAdmission<Device>> shards =
                IntStream.range(0, SHARDS)
                        .mapToObj(
                                _ ->
                                        ConnectAdmission.<Device>forOneOf(
                                                SHARDS, loop, lag, 3_600_000, admitted::add))
                        .toList();
        IntStream.range(0, FLEET).forEach(i -> shards.get(i % SHARDS).offer(new Device()));
        long start = clock.millis();
        while (connected < FLEET && clock.millis() < 300_000) {
            step(storedPerSecond * STEP_MILLIS / 1_000);
        }
        return clock.millis() - start;
    }

    private void step(int stored) {
        clock.advanceMillis(STEP_MILLIS);
        for (int i = 0; i < stored && !statuses.isEmpty(); i++) {
            backend.remove(statuses.remove());
        }
        while (!admitted.isEmpty()) {
            admitted.remove().accept();
        }
        backlogMax = Math.max(backlogMax, statuses.size());
        if (clock.millis() % 200 == 0) {
            budget.tick();
        }
        loop.runUntilIdle();
    }

    private final class Device implements ConnectAdmission.Connect, ClientChannel {
        private Runnable answered = () -> {};

        void accept() {
            connected++;
            answered.run();
            publish();
        }

        @Override
        public ClientChannel channel() {
            return this;
        }

        @Override
        public void whenAnswered(Runnable task) {
            answered = task;
        }

        @Override
        public boolean isAttached() {
            return true;
        }

        @Override
        public void attached(Attached attached) {}

        @Override
        public void refused(ReasonCode reason, String cause) {
            throw new AssertionError(cause);
        }

        @Override
        public void send(List<Packet> packets) {}

        @Override
        public void close(ReasonCode reason, String cause) {}

        @Override
        public boolean congested() {
            return false;
        }
    }
}
