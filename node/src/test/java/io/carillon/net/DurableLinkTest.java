package io.carillon.net;

import static io.carillon.net.TestClient.connect;
import static io.carillon.net.TestClient.properties;
import static io.carillon.net.TestClient.publish;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.loop.NetCount;
import io.carillon.session.NotSent;
import io.carillon.session.QueueLimits;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.api.ClientChannel;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands and responses between a connection and its session's shard. */
final class DurableLinkTest {
    private final TestLimits limits = new TestLimits();
    private TestBroker broker;

    @BeforeEach
    void setUp() {
        limits.receiveMaximum = 1;
        broker = new TestBroker(limits);
    }

    private TestClient durable(int maximumPacketSize) {
        return broker.open().in(connect("c", properties(60, 10, maximumPacketSize, 0)));
    }

    private ClientChannel channel() {
        return broker.sessions.last().channel();
    }

    @Test
    void forwardsWhatTheSessionAnswers() {
        TestClient client = durable(Integer.MAX_VALUE);
        Publish exactlyOnce = publish("a", "x", QoS.EXACTLY_ONCE, 4);
        Unsubscribe unsubscribe = new Unsubscribe(3, List.of("a"), UserProperties.NONE);
        client.send(exactlyOnce, new Puback(1), new Pubrec(2), new Pubcomp(2), unsubscribe);
        assertEquals(
                List.of(exactlyOnce, new Puback(1), new Pubrec(2), new Pubcomp(2), unsubscribe),
                broker.sessions.packets);
        assertEquals(0, broker.router.published.size());
        client.expectNothing();
    }

    @Test
    void unacknowledgedMessagesLetTheWindowGrowWithinTheKeepAliveUnderEachLeader() {
        limits.queue =
                new QueueLimits(
                        1_000, 1 << 20, false, 64, 1_024, 64, List.of(), QueueLimits.Overflow.DROP);
        broker = new TestBroker(limits);
        TestClient client =
                broker.open()
                        .in(
                                new Connect(
                                        MqttVersion.V3_1_1,
                                        "c",
                                        false,
                                        30,
                                        null,
                                        null,
                                        null,
                                        ConnectProperties.DEFAULT));
        for (int id = 1; id <= 128; id++) {
            assertEquals(List.of(), broker.sessions.windows);
            channel().send(List.of(publish("a", "x", QoS.AT_LEAST_ONCE, id)));
            broker.pass(20);
            if (id <= 96) {
                client.send(new Puback(id));
            }
        }
        assertEquals(List.of(150), broker.sessions.windows);
        channel().leaderChanged();
        broker.pass(1);
        assertEquals(List.of(150, 150), broker.sessions.windows);
    }

    @Test
    void routesQos0And1Itself() {
        TestClient client = durable(Integer.MAX_VALUE);
        client.send(
                publish("a", "x", QoS.AT_MOST_ONCE, 0), publish("a", "y", QoS.AT_LEAST_ONCE, 1));
        client.expect(new Puback(1, ReasonCode.NO_MATCHING_SUBSCRIBERS));
        assertEquals(2, broker.router.published.size());
        assertEquals(List.of(), broker.sessions.packets);
    }

    /** The order of the packets of one client is kept, also around a SUBSCRIBE. */
    @Test
    void forwardsCheckedSubscriptions() {
        TestClient client = durable(Integer.MAX_VALUE);
        client.send(
                new Puback(1),
                TestClient.subscribe("secret/x", SubscriptionOptions.of(QoS.AT_MOST_ONCE), 0));
        assertEquals(1, broker.sessions.packets.size());
        SubscribeCommand command = broker.sessions.subscribes.getFirst();
        assertEquals(77, command.packetId());
        assertInstanceOf(SubscribeCommand.Refused.class, command.items().getFirst());
        client.expectNothing();
        Suback suback = new Suback(77, List.of(ReasonCode.NOT_AUTHORIZED));
        channel().send(List.of(suback));
        client.expect(suback);
    }

    /** The shard's PUBCOMP frees a slot of the Receive Maximum [MQTT-3.3.4-7]. */
    @Test
    void countsQos2MessagesUntilTheShardCompletesThem() {
        TestClient client = durable(Integer.MAX_VALUE);
        client.send(publish("a", "1", QoS.EXACTLY_ONCE, 1));
        channel().send(List.of(new Pubrec(1)));
        client.expect(new Pubrec(1)).send(new Pubrel(1));
        channel().send(List.of(new Pubcomp(1)));
        client.expect(new Pubcomp(1));
        client.send(publish("a", "2", QoS.EXACTLY_ONCE, 2)).expectOpen();
        client.send(publish("a", "3", QoS.EXACTLY_ONCE, 3));
        assertEquals(ReasonCode.RECEIVE_MAXIMUM_EXCEEDED, client.expect(Disconnect.class).reason());
        client.expectClosed();
    }

    /** The session is notified that the message is finished [MQTT-3.1.2-25]. */
    @Test
    void answersForAClientThatCannotTakeAMessage() {
        TestClient client = durable(100);
        channel()
                .send(
                        List.of(
                                publish("a", "x".repeat(200), QoS.AT_LEAST_ONCE, 5),
                                publish("a", "x".repeat(200), QoS.EXACTLY_ONCE, 6),
                                publish("a", "y", QoS.AT_LEAST_ONCE, 7)));
        client.expect(publish("a", "y", QoS.AT_LEAST_ONCE, 7));
        assertEquals(
                List.of(
                        new NotSent.Item(5, QoS.AT_LEAST_ONCE, false, NotSent.Cause.TOO_LARGE),
                        new NotSent.Item(6, QoS.EXACTLY_ONCE, false, NotSent.Cause.TOO_LARGE)),
                broker.sessions.notSent);
        assertEquals(2, broker.count(NetCount.DROPPED_TOO_LARGE));
    }

    @Test
    void tellsTheShardWhenTheClientTakesPacketsAgain() {
        TestClient client = durable(Integer.MAX_VALUE);
        assertFalse(channel().congested());
        DeliveryTest.writable(client, false);
        assertTrue(channel().congested());
        DeliveryTest.writable(client, true);
        assertFalse(channel().congested());
        assertEquals(1, broker.sessions.drained);
    }

    @Test
    void endsWhenTheShardSaysSo() {
        TestClient client = durable(Integer.MAX_VALUE);
        channel().close(ReasonCode.ADMINISTRATIVE_ACTION, "by the operator");
        assertEquals(ReasonCode.ADMINISTRATIVE_ACTION, client.expect(Disconnect.class).reason());
        client.expectClosed();
        channel().send(List.of(new Pubrec(1)));
        client.expectNothing();
    }

    /**
     * MQTT 3 has no negative acknowledgement, and the client must not believe that the message was
     * stored.
     */
    @Test
    void endsA311ConnectionWhoseMessageCouldNotBeStored() {
        TestClient client =
                broker.open()
                        .in(
                                new Connect(
                                        MqttVersion.V3_1_1,
                                        "old",
                                        false,
                                        0,
                                        null,
                                        null,
                                        null,
                                        ConnectProperties.DEFAULT));
        client.send(publish("a", "1", QoS.EXACTLY_ONCE, 1));
        channel().send(List.of(new Pubrec(1, ReasonCode.QUOTA_EXCEEDED)));
        client.expect(Pubrec.class);
        client.send(publish("a", "2", QoS.EXACTLY_ONCE, 2));
        channel().send(List.of(new Pubrec(2, ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR)));
        client.expectNothing();
        broker.pass(TestLimits.PUBLISH_TIMEOUT_MILLIS + 500);
        client.expectClosed();
    }
}
