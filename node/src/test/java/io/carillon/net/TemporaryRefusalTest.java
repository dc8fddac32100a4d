package io.carillon.net;

import static io.carillon.net.TestClient.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.BridgeGreeting;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.connection.ListenerInfo.Transport;
import io.carillon.net.listen.channel.RefusalPolicy;
import io.carillon.net.loop.NetCount;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Which refused clients get a CONNACK. */
final class TemporaryRefusalTest {
    static final List<ReasonCode> TEMPORARY =
            List.of(
                    ReasonCode.SERVER_UNAVAILABLE,
                    ReasonCode.SERVER_BUSY,
                    ReasonCode.SERVER_SHUTTING_DOWN,
                    ReasonCode.USE_ANOTHER_SERVER,
                    ReasonCode.QUOTA_EXCEEDED,
                    ReasonCode.CONNECTION_RATE_EXCEEDED,
                    ReasonCode.SESSION_TAKEN_OVER,
                    ReasonCode.UNSPECIFIED_ERROR,
                    ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR);

    private final TestLimits limits = new TestLimits();

    private static TestClient refuse(TestBroker broker, TestClient client, ReasonCode reason) {
        broker.sessions.last().channel().refused(reason, "the cause");
        return client;
    }

    private TestBroker broker() {
        TestBroker broker = new TestBroker(limits);
        broker.sessions.held = true;
        return broker;
    }

    private TestClient refused(Transport transport, Connect connect, ReasonCode reason) {
        TestBroker broker = broker();
        return refuse(broker, broker.open(transport).send(connect), reason);
    }

    private void assertTold(Transport transport, Connect connect) {
        TestClient client = refused(transport, connect, ReasonCode.SERVER_UNAVAILABLE);
        client.expect(Connack.refused(ReasonCode.SERVER_UNAVAILABLE, "the cause")).expectClosed();
    }

    @ParameterizedTest
    @FieldSource("TEMPORARY")
    void aTemporaryRefusalOnlyCloses(ReasonCode reason) {
        for (MqttVersion version : MqttVersion.values()) {
            refused(Transport.TCP, connect(version, "c"), reason).expectClosed();
            refused(Transport.WEBSOCKET, connect(version, "c"), reason).expectClosed();
        }
        refused(Transport.TCP, connect(MqttVersion.V3_1_1, ""), reason).expectClosed();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"BAD_USER_NAME_OR_PASSWORD", "NOT_AUTHORIZED", "CLIENT_IDENTIFIER_NOT_VALID"})
    void aPermanentRefusalKeepsItsReasonCode(ReasonCode reason) {
        for (MqttVersion version : MqttVersion.values()) {
            TestClient client = refused(Transport.TCP, connect(version, "c"), reason);
            assertEquals(reason, client.expect(Connack.class).reason());
        }
    }

    @Test
    void aRefusalWithoutConnackIsCounted() {
        TestBroker broker = broker();
        TestClient client = broker.open().send(connect(MqttVersion.V5, "c"));
        refuse(broker, client, ReasonCode.SERVER_UNAVAILABLE).expectClosed();
        assertEquals(1, broker.count(NetCount.CONNECTS_REFUSED));
        assertEquals(1, broker.count(NetCount.CONNECTS_UNAVAILABLE));
    }

    @Test
    void theSettingRestoresTheConnack() {
        limits.refusals = RefusalPolicy.ALWAYS_CONNACK;
        assertTold(Transport.TCP, connect(MqttVersion.V5, "c"));
    }

    @Test
    void aMonitorWithoutClientIdLearnsTheCause() {
        assertTold(Transport.TCP, connect(MqttVersion.V5, ""));
    }

    @ParameterizedTest
    @EnumSource(names = {"UDP", "DTLS", "IN_PROCESS"})
    void theBrokersOwnAdaptersLearnTheCause(Transport transport) {
        assertTold(transport, connect(MqttVersion.V5, "c"));
    }

    @Test
    void aCarillonBridgeLearnsTheCause() {
        ConnectProperties greeting =
                new ConnectProperties(
                        0, 10, 1_000, 0, false, true, null, null, BridgeGreeting.PROPERTIES);
        assertTold(Transport.TCP, connect("c", greeting));
    }

    @Test
    void aClientWithTheBridgeBitGetsItsConnack() {
        TestBroker broker = broker();
        TestClient client = broker.open();
        client.sendBytes(
                Unpooled.wrappedBuffer(
                        ByteBufUtil.decodeHexDump("100d00044d51545484020000000163")));
        refuse(broker, client, ReasonCode.SERVER_UNAVAILABLE);
        assertEquals("20020003", ByteBufUtil.hexDump(client.bytes()));
    }
}
