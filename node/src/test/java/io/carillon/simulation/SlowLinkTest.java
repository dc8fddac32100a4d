package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.simulation.world.SimCluster;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A client that makes progress stays connected, and its responses don't wait behind its backlog.
 */
class SlowLinkTest {
    private static final Map<String, String> IMPATIENT =
            Map.of("mqtt.outbound.maxBytes", "16KiB", "mqtt.outbound.slowReaderTimeout", "3s");

    private static final String PACED = "listeners.tcp.paceByAcknowledgements";

    private final World world = new World(1);
    private SimNode node;
    private ScriptedDevice backend;
    private int devices;

    @ParameterizedTest
    @CsvSource({
        // clean, QoS, bytes per second, one-way latency, payload, messages, keep-alive
        "true, 1, 300, 1000, 500, 60, 15",
        "false, 2, 300, 1000, 500, 60, 15",
        "false, 1, 300, 1000, 4000, 15, 60",
        "true, 2, 2500, 1000, 16000, 20, 30",
        "false, 1, 125000, 300, 16000, 250, 10",
        "true, 1, 125000, 300, 500, 7000, 60",
        "false, 1, 125000, 300, 500, 7000, 60",
        "true, 0, 8000, 300, 1000, 250, 15",
        "false, 1, 2500, 1000, 4000, 80, 60",
        "true, 2, 8000, 300, 16000, 40, 15"
    })
    void aBacklogFillsTheLinkButDelaysNoPing(
            boolean clean, int qos, int rate, int latency, int bytes, int count, int keepAlive) {
        // The simulated path buffers 64 KiB, which the transport does not show.
        start(Map.of(PACED, String.valueOf(rate * keepAlive < 80_000)));
        ScriptedDevice device = device(clean, keepAlive).subscribe();
        device.socket.shape(latency, rate);
        long start = world.now();
        backend.publish(QoS.of(qos), bytes, count);
        long allowedMillis = 1_000L * count * (bytes + 8) / rate * 10 / 9;
        while (device.numbers.size() < count && world.now() - start < allowedMillis) {
            int before = device.pings;
            device.send(new Pingreq());
            assertTrue(
                    world.passUntil(
                            1_000L * keepAlive,
                            () -> device.pings > before || device.numbers.size() == count),
                    "no PINGRESP");
        }
        device.assertReceived(count);
        assertTrue(world.now() - start < allowedMillis, "used under 90 % of the link");
    }

    @Test
    void aLongUploadCountsForTheKeepAliveUntilItStops() {
        start(Map.of());
        ScriptedDevice device = device(true, 5);
        world.pass(3_000);
        device.subscribe();
        device.socket.shape(1_000, 300);
        device.publish(QoS.AT_LEAST_ONCE, 20_000, 1);
        world.pass(6_500);
        assertEquals(1, device.pings, "before the client gives up on its queued PINGREQ");
        world.pass(30_000);
        assertTrue(device.socket.isOpenAtServer());
        device.socket.blackhole();
        world.pass(8_000);
        assertFalse(device.socket.isOpenAtServer());
    }

    @Test
    void aLongDownloadCountsAsProgress() {
        start(IMPATIENT);
        ScriptedDevice device = device(true, 5).subscribe();
        device.socket.shape(300, 8_000);
        backend.publish(QoS.AT_LEAST_ONCE, 300_000, 2);
        world.passUntil(90_000, () -> device.numbers.size() == 2);
        device.assertReceived(2);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, false"})
    void aClientThatStopsReadingIsDisconnected(int keepAlive, boolean impatient) {
        start(impatient ? IMPATIENT : Map.of());
        ScriptedDevice device = device(true, keepAlive).subscribe();
        device.socket.shape(10, 8_000);
        backend.publish(QoS.AT_LEAST_ONCE, 900_000, 2);
        world.pass(10_000);
        assertTrue(device.socket.isOpenAtServer());
        device.socket.pauseReading(true);
        world.pass(4_500);
        assertFalse(device.socket.isOpenAtServer());
    }

    @Test
    void unreadResponsesAreBounded() {
        start(Map.of("mqtt.outbound.maxBytes", "16KiB", "mqtt.maxPacketSize", "1KiB"));
        ScriptedDevice device = device(true, 60);
        device.socket.pauseReading(true);
        ByteBuffer pings = ByteBuffer.allocate(1_200_000);
        while (pings.hasRemaining()) {
            pings.putShort((short) 0xC000);
        }
        device.socket.send(pings.array());
        world.pass(2_000);
        assertFalse(device.socket.isOpenAtServer());
    }

    @Test
    void aClientThatAcknowledgesInBatchesGetsItsWholeWindow() {
        start(Map.of(PACED, "true"));
        ScriptedDevice device = device(false, 60).subscribe();
        device.acknowledges = false;
        backend.publish(QoS.AT_LEAST_ONCE, 300, 70);
        world.pass(5_000);
        device.assertReceived(64);
    }

    @Test
    void aSmallMessageDoesNotWaitWhileALargeOneIsProcessed() {
        start(Map.of(PACED, "true"));
        ScriptedDevice device = device(true, 60).subscribe();
        device.acknowledges = false;
        backend.publish(QoS.AT_LEAST_ONCE, 10_000, 1);
        world.pass(100);
        backend.publish(QoS.AT_LEAST_ONCE, 2_000, 1);
        world.pass(100);
        assertEquals(2, device.numbers.size());
        backend.publish(QoS.AT_LEAST_ONCE, 2_000, 1);
        world.pass(100);
        assertEquals(2, device.numbers.size(), "the window still applies");
    }

    @Test
    void aClientThatStopsAcknowledgingCanUnsubscribe() {
        start(Map.of(PACED, "true"));
        ScriptedDevice device = device(true, 60).subscribe();
        device.acknowledges = false;
        backend.publish(QoS.AT_LEAST_ONCE, 10_000, 3);
        world.pass(100);
        device.send(new Unsubscribe(2, List.of("t"), UserProperties.NONE));
        assertTrue(world.passUntil(4_000, () -> device.unsubscribed));
        device.assertReceived(3);
    }

    /** The node's queues may take 16 MiB, 4 MiB for each loop. */
    @ParameterizedTest
    @CsvSource({"1, 70, true", "8, 18, true", "1, 100, false"})
    void cleanSessionsBorrowWithinTheNodesBound(int readers, int images, boolean fits) {
        start(Map.of());
        List<ScriptedDevice> all =
                Stream.generate(() -> device(true, 60).subscribe()).limit(readers).toList();
        all.forEach(device -> device.socket.pauseReading(true));
        backend.publish(QoS.AT_LEAST_ONCE, 200_000, images);
        world.pass(2_000);
        all.forEach(device -> assertEquals(fits, device.socket.isOpenAtServer()));
        if (fits) {
            all.getFirst().socket.pauseReading(false);
            world.pass(5_000);
            all.getFirst().assertReceived(images);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 80", "6, 18"})
    void stalledSubscribersGiveWayToOneThatReads(int count, int images) {
        start(Map.of());
        for (int i = 0; i < count; i++) {
            device(true, 0).subscribe("stalled/" + i).socket.pauseReading(true);
            for (int image = 0; image < images; image++) {
                backend.publish("stalled/" + i, QoS.AT_LEAST_ONCE, false, 200_000, image);
            }
        }
        world.pass(3_000);
        ScriptedDevice reader = device(true, 60).subscribe();
        reader.socket.shape(1, 1_000_000);
        backend.publish(QoS.AT_LEAST_ONCE, 200_000, 70);
        world.pass(20_000);
        reader.assertReceived(70);
    }

    @Test
    void aTrickleIsNoProgress() {
        start(Map.of());
        ScriptedDevice hopeless = device(true, 60).subscribe();
        hopeless.socket.shape(1, 100_000);
        backend.publish(QoS.AT_LEAST_ONCE, 5_000, 2_700);
        world.pass(3_000);
        ScriptedDevice collector = device(true, 60).subscribe("meters");
        collector.acknowledges = false;
        for (int i = 0; i < 160; i++) {
            backend.publish("meters", QoS.AT_LEAST_ONCE, false, 50_000, i);
            world.pass(20);
        }
        world.pass(8_000); // a closing connection still sends what it has
        assertFalse(hopeless.socket.isOpenAtServer());
        assertTrue(collector.socket.isOpenAtServer());
    }

    @Test
    void aSmallBacklogOutlivesTheLargeOneThatFillsTheMemory() {
        start(Map.of());
        ScriptedDevice collector = device(true, 60).subscribe("meters");
        collector.acknowledges = false;
        for (int i = 0; i < 200; i++) {
            backend.publish("meters", QoS.AT_LEAST_ONCE, false, 1_000, i);
        }
        world.pass(3_000);
        ScriptedDevice overwhelmed = device(true, 60).subscribe();
        overwhelmed.socket.shape(1, 100_000);
        backend.publish(QoS.AT_LEAST_ONCE, 200_000, 100);
        world.pass(3_000);
        assertFalse(overwhelmed.socket.isOpenAtServer());
        assertTrue(collector.socket.isOpenAtServer());
    }

    @Test
    void aCleanSessionReceivesAMessageAboveItsQueueLimit() {
        start(Map.of("mqtt.queue.maxBytes", "1KiB"));
        ScriptedDevice device = device(true, 60).subscribe();
        backend.publish(QoS.AT_LEAST_ONCE, 200_000, 1);
        world.pass(1_000);
        device.assertReceived(1);
    }

    private void start(Map<String, String> settings) {
        node = new SimCluster(world).add(settings);
        node.cores(4);
        node.heapBytes(64 << 20);
        node.start();
        assertTrue(world.passUntil(10_000, node::isReady));
        backend = device(true, 0);
    }

    private ScriptedDevice device(boolean clean, int keepAlive) {
        return new ScriptedDevice(world, node, "d" + devices++, clean, keepAlive, 0);
    }
}
