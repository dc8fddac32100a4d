package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.world.SimCluster;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.World;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** With default settings, a client that reads its socket may acknowledge whenever it likes. */
@ParameterizedClass
@CsvSource({"1, true", "1, false", "3, false"})
class LateAcknowledgementTest {
    private final World world = new CheckedWorld(1);
    private final SimCluster cluster = new SimCluster(world);
    private final int nodes;
    private final boolean clean;
    private ScriptedDevice backend;

    LateAcknowledgementTest(int nodes, boolean clean) {
        this.nodes = nodes;
        this.clean = clean;
    }

    @Test
    void itGetsItsWholeReceiveMaximumAndNoMore() {
        start(Map.of());
        ScriptedDevice consumer = consumer(2_500).subscribe();
        backend.publish(QoS.AT_LEAST_ONCE, 500, 2_600);
        world.pass(2_000);
        consumer.assertReceived(2_500);
    }

    @Test
    void theWindowAlsoFillsSlowly() {
        start(Map.of());
        ScriptedDevice consumer = consumer(65_535).subscribe();
        for (int i = 0; i < 100; i++) {
            backend.publish("t", QoS.EXACTLY_ONCE, false, 10_000, i);
            world.pass(100);
        }
        consumer.assertReceived(100);
    }

    @Test
    void aConfiguredWindowLimitsIt() {
        start(Map.of("mqtt.maxInflight", "10"));
        ScriptedDevice consumer = consumer(100).subscribe();
        backend.publish(QoS.AT_LEAST_ONCE, 10, 50);
        world.pass(1_000);
        consumer.assertReceived(10);
    }

    @Test
    void batchesWithoutAReceiveMaximumCatchUp() {
        start(Map.of());
        ScriptedDevice consumer = consumer(0).subscribe();
        for (int batch = 0; batch < 5; batch++) {
            consumer.acknowledgeAll();
            world.pass(2_000);
            for (int i = 0; i < 200; i++) {
                backend.publish("t", QoS.AT_LEAST_ONCE, false, 500, 200 * batch + i);
            }
            world.pass(3_000);
        }
        consumer.assertReceived(1_000);
    }

    @Test
    void retainedAndLiveQos0PassAFullWindowInOrder() {
        start(Map.of());
        backend.publish("state", QoS.AT_MOST_ONCE, true, 10, 0);
        ScriptedDevice consumer = consumer(2).subscribe();
        backend.publish(QoS.AT_LEAST_ONCE, 1_000, 600);
        world.pass(1_000);
        consumer.subscribe("state");
        assertQos0Arrives(consumer, 1);
        consumer.acknowledges = true;
        consumer.acknowledgeAll();
        assertTrue(world.passUntil(20_000, () -> consumer.numbers.size() == 700));
    }

    @Test
    void qos0PassesABacklogThatWasLoadedFromDisk() {
        start(Map.of());
        consumer(2).subscribe();
        backend.publish(QoS.AT_LEAST_ONCE, 100, 3_000);
        world.pass(2_000);
        cluster.nodes().forEach(SimNode::crash);
        boot();
        assertQos0Arrives(consumer(2).subscribe("state"), 0);
    }

    @Test
    void qos0IsNotDroppedBesideALargeDownload() {
        start(Map.of());
        ScriptedDevice consumer = consumer(0).subscribe().subscribe("state");
        consumer.socket.shape(1, 4_000_000);
        backend.publish(QoS.AT_LEAST_ONCE, 100_000, 50);
        world.pass(200);
        assertQos0Arrives(consumer, 0);
    }

    private void assertQos0Arrives(ScriptedDevice consumer, int first) {
        for (int i = first; i < 100; i++) {
            backend.publish("state", QoS.AT_MOST_ONCE, false, 10, i);
            world.pass(1);
        }
        world.pass(1_000);
        assertEquals(IntStream.range(0, 100).boxed().toList(), consumer.atQos0);
    }

    private ScriptedDevice consumer(int receiveMaximum) {
        ScriptedDevice consumer =
                new ScriptedDevice(
                        world, cluster.nodes().getLast(), "consumer", clean, 60, receiveMaximum);
        consumer.acknowledges = false;
        return consumer;
    }

    private void start(Map<String, String> settings) {
        for (int i = 0; i < nodes; i++) {
            SimNode node =
                    cluster.add(
                            Map.of(
                                    "cluster.enabled",
                                    String.valueOf(nodes > 1),
                                    "cluster.shards",
                                    "2"));
            settings.forEach(node::set);
        }
        boot();
    }

    private void boot() {
        cluster.nodes().forEach(SimNode::start);
        assertTrue(
                world.passUntil(60_000, () -> cluster.nodes().stream().allMatch(SimNode::isReady)));
        world.pass(10_000);
        backend = new ScriptedDevice(world, cluster.nodes().getFirst(), "backend", true, 0, 0);
    }
}
