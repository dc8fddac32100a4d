package io.carillon.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.integration.mqttsn.SnCounts;
import io.carillon.integration.mqttsn.codec.SnPackets;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.loop.NetCount;
import io.carillon.testing.LeakCheck;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No sequence of MQTT-SN packets, valid or corrupt, and no behavior of the broker makes the gateway
 * fail or leak a client's state.
 */
final class SnGatewayFuzzTest {
    private static final int STEPS = 3_000;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long LATER_MILLIS = 1_500;
    private static final int FROM_BROKER = 2;
    private static final int LATER = 4;
    private static final InetSocketAddress GATEWAY = new InetSocketAddress("127.0.0.1", 1884);

    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23, 24, 25, 26, 27, 28})
    void survivesAnything(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TestBroker broker = new TestBroker();
        SnCounts counts = new SnCounts();
        EmbeddedChannel socket = TestSensors.socket(broker, counts, _ -> {});
        for (int i = 0; i < STEPS; i++) {
            broker.sessions.sessionPresent = random.nextInt(10) > 0;
            broker.sessions.held = random.nextInt(10) == 0;
            broker.router.held = random.nextInt(4) == 0;
            ByteBuf bytes = datagram(random);
            InetSocketAddress sender =
                    new InetSocketAddress("10.0.0." + (1 + random.nextInt(3)), 1_000);
            socket.writeInbound(new DatagramPacket(bytes, GATEWAY, sender));
            assertEquals(0, bytes.refCnt());
            if (random.nextInt(3) == 0) {
                fromBroker(random, broker);
            }
            if (random.nextInt(5) == 0) {
                broker.pass(random.nextInt(2_000));
            }
            broker.settle();
            drain(socket);
        }
        assertNothingIsLeft(broker, counts, socket);
        assertTrue(broker.count(NetCount.CONNECTS_ACCEPTED) > 0);
        assertTrue(counts.resent().sum() > 0);
    }

    /** Each packet of the specification, sent by a connected MQTT-SN client. */
    static Stream<Arguments> conversations() {
        byte[] connect = SnPackets.bytes("0A 04 04 01 00 3C 64 65 76 31");
        byte[] register = SnPackets.bytes("09 0A 00 00 00 06 61 2F 62");
        byte[] subscribe = SnPackets.bytes("08 12 40 00 07 61 2F 62");
        return SnPackets.ALL.stream()
                .map(each -> SnPackets.bytes(each.bytes()))
                .map(each -> conversation(connect, register, subscribe, each, each))
                .map(each -> Arguments.of((Object) each));
    }

    private static byte[] conversation(byte[]... datagrams) {
        ByteBuf all = Unpooled.buffer();
        int how = 0;
        for (byte[] each : datagrams) {
            all.writeByte(how).writeByte(each.length).writeBytes(each);
            how = FROM_BROKER | LATER;
        }
        return ByteBufUtil.getBytes(all);
    }

    /**
     * The target for {@code .ci/fuzz}. Each datagram follows a byte that selects its sender and the
     * next event, and a byte with its length.
     */
    @MethodSource("conversations")
    @FuzzTest
    void survivesAnyDatagrams(byte[] data) {
        TestBroker broker = new TestBroker();
        SnCounts counts = new SnCounts();
        EmbeddedChannel socket = TestSensors.socket(broker, counts, _ -> {});
        ByteBuf in = Unpooled.wrappedBuffer(data);
        while (in.readableBytes() >= 2) {
            int how = in.readByte();
            int bytes = Math.min(in.readUnsignedByte(), in.readableBytes());
            InetSocketAddress sender = new InetSocketAddress("10.0.0." + (1 + (how & 1)), 1_000);
            // An empty copiedBuffer is a shared constant, whose reference count never falls.
            ByteBuf datagram = Unpooled.buffer(bytes).writeBytes(in, bytes);
            socket.writeInbound(new DatagramPacket(datagram, GATEWAY, sender));
            assertEquals(0, datagram.refCnt());
            broker.settle();
            if ((how & FROM_BROKER) != 0) {
                fromBroker(new SplittableRandom(how), broker);
            }
            if ((how & LATER) != 0) {
                broker.pass(LATER_MILLIS);
            }
            drain(socket);
        }
        assertNothingIsLeft(broker, counts, socket);
    }

    private static void assertNothingIsLeft(
            TestBroker broker, SnCounts counts, EmbeddedChannel socket) {
        broker.sessions.held = false;
        for (int i = 0; i < 4; i++) {
            broker.pass(DAY_MILLIS); // the silent clients time out
        }
        drain(socket);
        assertEquals(0, broker.count(NetCount.FAILURES));
        assertEquals(0, counts.clients().get());
        assertEquals(0, counts.asleep().get());
        assertEquals(0, broker.factory.openConnections());
        assertEquals(0, broker.topics.subscriptionCount());
        LeakCheck.verify();
    }

    /** Returns one of the specification's packets, usually unchanged. */
    private static ByteBuf datagram(SplittableRandom random) {
        List<SnPackets.Case> all = SnPackets.ALL;
        String hex = all.get(random.nextInt(all.size())).bytes();
        byte[] bytes = HexFormat.ofDelimiter(" ").parseHex(hex);
        if (random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return Unpooled.copiedBuffer(bytes);
    }

    /** Sends a random packet that a durable session might send. */
    private static void fromBroker(SplittableRandom random, TestBroker broker) {
        if (broker.sessions.live.isEmpty()) {
            return;
        }
        int packetId = 1 + random.nextInt(9);
        Topic topic = Topic.of(List.of("a/b", "xy", "home/door", "c").get(random.nextInt(4)));
        QoS qos = QoS.of(random.nextInt(3));
        Packet packet =
                random.nextInt(4) == 0
                        ? new Pubrel(packetId)
                        : new Publish(
                                Message.of(topic, new byte[random.nextInt(40)]),
                                qos,
                                false,
                                false,
                                qos.acknowledged() ? packetId : 0);
        broker.sessions.live.values().forEach(each -> each.channel().send(List.of(packet)));
    }

    private static void drain(EmbeddedChannel socket) {
        for (Object sent = socket.readOutbound(); sent != null; sent = socket.readOutbound()) {
            ReferenceCountUtil.release(sent);
        }
    }
}
