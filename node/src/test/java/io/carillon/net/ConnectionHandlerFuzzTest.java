package io.carillon.net;

import static io.carillon.net.TestClient.publish;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.config.listener.TopicPrefix;
import io.carillon.mqtt.codec.PacketEncoder;
import io.carillon.mqtt.codec.Side;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Tenant;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.connection.Compatibility;
import io.carillon.net.connection.ListenerInfo;
import io.carillon.net.listen.channel.RefusalPolicy;
import io.carillon.net.listen.limit.BusyRefusal;
import io.carillon.net.loop.NetCount;
import io.carillon.testing.LeakCheck;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No bytes from a client, however they are split, make the server fail. */
final class ConnectionHandlerFuzzTest {
    private static final int CLIENTS = 60;
    private static final List<MqttVersion> VERSIONS = List.of(MqttVersion.values());
    private static final int WITH_PREFIX = 8;
    private static final Tenant TENANT = new Tenant("acme/");
    private static final TopicPrefix PREFIX =
            new TopicPrefix("acme/", List.of(new TopicPrefix.Level("acme", null, "")));

    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14, 15, 16})
    void survivesDamagedPacketsInPieces(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < CLIENTS; i++) {
            TestBroker broker = new TestBroker();
            broker.sessions.sessionPresent = random.nextBoolean();
            broker.router.held = random.nextInt(4) == 0;
            converse(broker, broker.open(), pieces(random, script(random, broker)));
        }
    }

    /**
     * The first byte selects the broker's state, the listener, and how the other bytes are split.
     */
    static Stream<Arguments> conversations() {
        return VERSIONS.stream()
                .flatMap(
                        version ->
                                Stream.of(0, 7, WITH_PREFIX).map(how -> conversation(how, version)))
                .map(each -> Arguments.of((Object) each));
    }

    private static byte[] conversation(int how, MqttVersion version) {
        PacketEncoder encoder = new PacketEncoder(version, new TestBroker().clock, Side.CLIENT);
        ByteBuf bytes = Unpooled.buffer().writeByte(how);
        List.<Packet>of(
                        TestClient.connect(version, "c"),
                        TestClient.subscribe("t/#", SubscriptionOptions.of(QoS.EXACTLY_ONCE), 0),
                        publish("t/0", "x", QoS.AT_MOST_ONCE, 0),
                        publish("t/1", "x", QoS.AT_LEAST_ONCE, 1),
                        publish("t/2", "x", QoS.EXACTLY_ONCE, 2),
                        new Pubrel(2),
                        new Puback(1),
                        new Pubrec(2),
                        new Pubcomp(2),
                        new Unsubscribe(3, List.of("t/#"), UserProperties.NONE),
                        new Pingreq(),
                        new Disconnect(ReasonCode.SUCCESS, null))
                .forEach(packet -> encoder.encode(packet, bytes));
        return ByteBufUtil.getBytes(bytes);
    }

    /** The fuzz target, for which {@code .ci/fuzz} generates a client's bytes. */
    @MethodSource("conversations")
    @FuzzTest
    void survivesAnyBytes(byte[] data) {
        if (data.length == 0) {
            return;
        }
        TestBroker broker = new TestBroker();
        broker.sessions.sessionPresent = (data[0] & 1) != 0;
        broker.router.held = (data[0] & 2) != 0;
        int pieceBytes = (data[0] & 4) != 0 ? 7 : data.length;
        List<ByteBuf> pieces = new ArrayList<>();
        for (int from = 1; from < data.length; from += pieceBytes) {
            int bytes = Math.min(pieceBytes, data.length - from);
            pieces.add(Unpooled.directBuffer(bytes).writeBytes(data, from, bytes));
        }
        boolean withPrefix = (data[0] & WITH_PREFIX) != 0;
        converse(broker, open(broker, withPrefix), pieces);
        if (withPrefix) {
            broker.router.published.forEach(
                    each -> assertNotNull(TENANT.own(each.message().topic())));
        }
        if (data.length > 1) {
            for (RefusalPolicy policy : RefusalPolicy.values()) {
                refuse(policy, Arrays.copyOfRange(data, 1, data.length));
            }
        }
    }

    /** Also shows that the seeds with a prefix get past CONNECT. */
    @ParameterizedTest
    @EnumSource(MqttVersion.class)
    void aTenantReceivesTheSameBytesAsAnyClient(MqttVersion version) {
        assertArrayEquals(responses(version, false), responses(version, true));
    }

    private static byte[] responses(MqttVersion version, boolean withPrefix) {
        TestBroker broker = new TestBroker();
        TestClient client = open(broker, withPrefix);
        byte[] data = conversation(0, version);
        List<ByteBuf> pieces = new ArrayList<>();
        for (int i = 1; i < data.length; i++) {
            pieces.add(Unpooled.directBuffer(1).writeByte(data[i]));
        }
        converse(broker, client, pieces);
        assertEquals(3, broker.router.published.size());
        return client.bytes();
    }

    private static TestClient open(TestBroker broker, boolean withPrefix) {
        return broker.open(
                new ListenerInfo(
                        "test",
                        ListenerInfo.Transport.TCP,
                        ListenerInfo.ClientCertificates.NONE,
                        Compatibility.NONE,
                        withPrefix ? PREFIX : null));
    }

    /** A full broker closes the connection, and sends a CONNACK only in response to a CONNECT. */
    private static void refuse(RefusalPolicy policy, byte[] bytes) {
        EmbeddedChannel channel = new EmbeddedChannel(new BusyRefusal(policy));
        ByteBuf in = Unpooled.copiedBuffer(bytes);
        channel.writeInbound(in);
        assertFalse(channel.isOpen());
        assertEquals(0, in.refCnt()); // an exception closes too, but skips the release
        ByteBuf connack = channel.readOutbound();
        boolean isConnect = bytes[0] == 0x10;
        if (connack == null) {
            assertFalse(isConnect && policy == RefusalPolicy.ALWAYS_CONNACK);
        } else {
            assertTrue(isConnect);
            assertTrue(Set.of("2003009700", "20020003").contains(ByteBufUtil.hexDump(connack)));
            connack.release();
        }
        assertFalse(channel.finishAndReleaseAll());
    }

    private static void converse(TestBroker broker, TestClient client, List<ByteBuf> pieces) {
        EmbeddedChannel channel = client.channel();
        for (ByteBuf piece : pieces) {
            if (channel.isOpen()) {
                channel.writeInbound(piece);
                broker.settle();
            } else {
                piece.release();
            }
        }
        if (broker.router.held) {
            // A closed client's messages wait for the store until a timeout. Closing an embedded
            // channel would cancel that timer, which a real event loop keeps.
            channel.pipeline().fireChannelInactive();
            broker.pass(TestLimits.PUBLISH_TIMEOUT_MILLIS);
        }
        var _ = channel.close();
        broker.settle();
        assertEquals(0, broker.count(NetCount.FAILURES));
        assertEquals(0, broker.factory.openConnections());
        assertEquals(0, broker.topics.subscriptionCount());
        for (ByteBuf piece : pieces) {
            assertEquals(0, piece.refCnt());
        }
        LeakCheck.verify();
    }

    /** Returns a valid conversation in which some bytes are changed. */
    private static byte[] script(SplittableRandom random, TestBroker broker) {
        MqttVersion version = VERSIONS.get(random.nextInt(VERSIONS.size()));
        PacketEncoder encoder = new PacketEncoder(version, broker.clock, Side.CLIENT);
        ByteBuf bytes = Unpooled.buffer();
        encoder.encode(TestClient.connect(version, "c" + random.nextInt(3)), bytes);
        for (int i = random.nextInt(30); i > 0; i--) {
            encoder.encode(packet(random), bytes);
        }
        byte[] script = new byte[bytes.readableBytes()];
        bytes.readBytes(script).release();
        for (int i = random.nextInt(4); i > 0; i--) {
            script[random.nextInt(script.length)] = (byte) random.nextInt(256);
        }
        return script;
    }

    private static Packet packet(SplittableRandom random) {
        int id = 1 + random.nextInt(5);
        QoS qos = QoS.of(random.nextInt(3));
        return switch (random.nextInt(10)) {
            case 0, 1, 2 ->
                    publish("t/" + random.nextInt(3), "x", qos, qos.acknowledged() ? id : 0);
            case 3 -> TestClient.subscribe("t/#", SubscriptionOptions.of(qos), 0);
            case 4 -> new Unsubscribe(id, List.of("t/#"), UserProperties.NONE);
            case 5 -> new Puback(id);
            case 6 -> new Pubrec(id);
            case 7 -> random.nextBoolean() ? new Pubrel(id) : new Pubcomp(id);
            case 8 -> new Pingreq();
            default ->
                    random.nextInt(5) == 0
                            ? new Disconnect(ReasonCode.SUCCESS, null)
                            : new Pingreq();
        };
    }

    private static List<ByteBuf> pieces(SplittableRandom random, byte[] script) {
        List<ByteBuf> pieces = new ArrayList<>();
        for (int from = 0; from < script.length; ) {
            int to = Math.min(script.length, from + 1 + random.nextInt(40));
            ByteBuf piece = Unpooled.directBuffer(to - from);
            pieces.add(piece.writeBytes(script, from, to - from));
            from = to;
        }
        return pieces;
    }
}
