package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.simulation.world.ClientCodec;
import io.carillon.simulation.world.SimCluster;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimSocket;
import io.carillon.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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

    private final World world = new World(1);
    private SimNode node;
    private Device backend;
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
        "true, 0, 8000, 300, 1000, 250, 15"
    })
    void aBacklogFillsTheLinkButDelaysNoPing(
            boolean clean, int qos, int rate, int latency, int bytes, int count, int keepAlive) {
        start(Map.of());
        Device device = new Device(clean, keepAlive).subscribe();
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
        Device device = new Device(true, 5);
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
        Device device = new Device(true, 5).subscribe();
        device.socket.shape(300, 8_000);
        backend.publish(QoS.AT_LEAST_ONCE, 300_000, 2);
        world.passUntil(90_000, () -> device.numbers.size() == 2);
        device.assertReceived(2);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, false"})
    void aClientThatStopsReadingIsDisconnected(int keepAlive, boolean impatient) {
        start(impatient ? IMPATIENT : Map.of());
        Device device = new Device(true, keepAlive).subscribe();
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
        Device device = new Device(true, 60);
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
        start(Map.of());
        Device device = new Device(false, 60).subscribe();
        device.acknowledges = false;
        backend.publish(QoS.AT_LEAST_ONCE, 300, 70);
        world.pass(5_000);
        device.assertReceived(64);
    }

    @Test
    void aSmallMessageDoesNotWaitWhileALargeOneIsProcessed() {
        start(Map.of());
        Device device = new Device(true, 60).subscribe();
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
        start(Map.of());
        Device device = new Device(true, 60).subscribe();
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
        List<Device> all =
                Stream.generate(() -> new Device(true, 60).subscribe()).limit(readers).toList();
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

    @Test
    void aCleanSessionReceivesAMessageAboveItsQueueLimit() {
        start(Map.of("mqtt.queue.maxBytes", "1KiB"));
        Device device = new Device(true, 60).subscribe();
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
        backend = new Device(true, 0);
    }

    private final class Device implements SimSocket.Listener {
        final SimSocket socket = node.connect(this);
        final ClientCodec codec = new ClientCodec(MqttVersion.V3_1_1, world.clock());
        final List<Integer> numbers = new ArrayList<>();
        boolean acknowledges = true;
        boolean unsubscribed;
        int pings;

        Device(boolean clean, int keepAlive) {
            send(
                    new Connect(
                            MqttVersion.V3_1_1,
                            "d" + devices++,
                            clean,
                            keepAlive,
                            null,
                            null,
                            null,
                            ConnectProperties.DEFAULT));
            world.pass(100);
        }

        Device subscribe() {
            send(Subscribe.of(1, "t", SubscriptionOptions.of(QoS.EXACTLY_ONCE)));
            world.pass(100);
            return this;
        }

        void publish(QoS qos, int bytes, int count) {
            for (int i = 0; i < count; i++) {
                Message message =
                        Message.of(Topic.of("t"), ByteBuffer.allocate(bytes).putInt(i).array());
                send(new Publish(message, qos, false, false, qos.acknowledged() ? i + 1 : 0));
            }
        }

        void send(Packet packet) {
            socket.send(codec.encode(packet));
        }

        void assertReceived(int count) {
            assertTrue(socket.isOpenAtServer(), "disconnected");
            assertEquals(count, numbers.size());
            assertEquals(IntStream.range(0, count).boxed().toList(), numbers);
        }

        @Override
        public void received(byte[] bytes) {
            codec.decode(bytes, this::handle);
        }

        private void handle(Packet packet) {
            switch (packet) {
                case Publish publish -> {
                    numbers.add(ByteBuffer.wrap(publish.message().payload()).getInt());
                    if (acknowledges && publish.qos().acknowledged()) {
                        send(
                                publish.qos() == QoS.AT_LEAST_ONCE
                                        ? new Puback(publish.packetId())
                                        : new Pubrec(publish.packetId()));
                    }
                }
                case Pubrec pubrec -> send(new Pubrel(pubrec.packetId()));
                case Pubrel pubrel -> send(new Pubcomp(pubrel.packetId()));
                case Pingresp _ -> pings++;
                case Unsuback _ -> unsubscribed = true;
                default -> {}
            }
        }

        @Override
        public void closed() {}
    }
}
