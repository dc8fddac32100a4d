package io.carillon.net;

import static io.carillon.net.TestClient.properties;
import static io.carillon.net.TestClient.publish;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/** Backpressure pauses PUBLISH, while keep-alive and acknowledgements go on. */
class PausedClientTest {
    private final TestBroker broker = new TestBroker();
    private final TestClient gateway =
            broker.open()
                    .in(
                            new Connect(
                                    MqttVersion.V5,
                                    "gateway",
                                    true,
                                    4,
                                    null,
                                    null,
                                    null,
                                    properties(0, 1, 1 << 20, 0)));

    private static Publish upload(String payload) {
        return publish("up", payload, QoS.AT_MOST_ONCE, 0);
    }

    private void pause() {
        broker.sessions.congested = true;
        gateway.send(upload("0"));
    }

    private void resume() {
        broker.sessions.congested = false;
        broker.pass(2);
    }

    @Test
    void aPingOvertakesAndIsAnsweredOnce() {
        pause();
        gateway.send(upload("1"), new Pingreq(), upload("2"));
        broker.pass(1_250);
        gateway.expect(new Pingresp()).expectNothing();
        assertEquals(1, broker.router.published.size());
        resume();
        assertEquals(3, broker.router.published.size());
        gateway.expectNothing().send(new Pingreq()).expect(new Pingresp());
    }

    @Test
    void aConsumerKeepsReceiving() {
        gateway.subscribed("down", QoS.AT_LEAST_ONCE);
        TestClient backend = broker.open().in(MqttVersion.V5, "backend");
        for (int i = 1; i <= 5; i++) {
            backend.send(publish("down", "x", QoS.AT_LEAST_ONCE, i));
        }
        pause();
        for (int i = 1; i <= 5; i++) {
            assertTrue(gateway.channel().config().isAutoRead());
            int id = gateway.expect(Publish.class).packetId();
            gateway.send(upload("x".repeat(200)));
            for (int each : new int[] {0x40, 2, 0, id}) {
                gateway.sendBytes(Unpooled.buffer().writeByte(each));
            }
        }
        assertEquals(6, broker.router.published.size());
        resume();
        assertEquals(11, broker.router.published.size());
    }

    @Test
    void nothingIsWrittenToAPossiblyClosedSocketBeforeAPingIsDue() {
        broker.pass(3_000);
        gateway.send(new Pingreq()).expect(new Pingresp());
        broker.memory.lookahead(1L << 40);
        pause();
        gateway.send(upload("1"));
        broker.pass(1_250);
        broker.pass(1_250);
        gateway.expectNothing();
        broker.pass(1_250);
        gateway.expect(new Pingresp());
        resume();
        assertEquals(2, broker.router.published.size());
    }

    @Test
    void aClientThatCannotBeReadGetsItsPingResponseAhead() {
        broker.pass(3_000);
        broker.memory.lookahead(1L << 40);
        pause();
        gateway.send(upload("1"));
        for (int second = 0; second < 10; second++) {
            broker.pass(1_250);
            gateway.expect(new Pingresp()).expectNothing().expectOpen();
            assertFalse(gateway.channel().config().isAutoRead());
        }

        resume();
        assertEquals(2, broker.router.published.size());
    }

    @Test
    void aMalformedPingDoesNotCostTheMessagesBeforeIt() {
        pause();
        gateway.send(upload("1")).sendBytes(Unpooled.buffer().writeByte(0xC1).writeByte(0));
        broker.pass(1_250);
        gateway.expectOpen();
        resume();
        assertEquals(2, broker.router.published.size());
        assertEquals(ReasonCode.MALFORMED_PACKET, gateway.expect(Disconnect.class).reason());
    }
}
