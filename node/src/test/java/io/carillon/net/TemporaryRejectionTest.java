package io.carillon.net;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static io.carillon.mqtt.packet.QoS.AT_MOST_ONCE;
import static io.carillon.mqtt.packet.QoS.EXACTLY_ONCE;
import static io.carillon.net.TestClient.connect;
import static io.carillon.net.TestClient.properties;
import static io.carillon.net.TestClient.publish;
import static io.carillon.session.PublishOutcome.Stored.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.connection.Compatibility;
import io.carillon.net.connection.ListenerInfo;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a client of a default listener sees when one of its messages is temporarily rejected. */
final class TemporaryRejectionTest {
    private static final PublishOutcome FULL = Reason.WORK_QUEUE_FULL.because("the queue is full");
    private static final int RECEIVE_MAXIMUM = 4;

    private TestBroker broker;

    @BeforeEach
    void setUp() {
        TestLimits limits = new TestLimits();
        limits.receiveMaximum = RECEIVE_MAXIMUM;
        broker = new TestBroker(limits);
        broker.router.held = true;
    }

    private TestClient open() {
        return broker.open(
                new ListenerInfo(
                        "test",
                        ListenerInfo.Transport.TCP,
                        ListenerInfo.ClientCertificates.NONE,
                        new Compatibility(false, "", false, false, false, true, false),
                        null));
    }

    /** Returns a client whose message 1 to the topic {@code jobs} was rejected. */
    private TestClient rejected(MqttVersion version, QoS qos) {
        TestClient client = open().in(version, "device").send(publish("jobs", "1", qos, 1));
        complete(FULL);
        return client.expectNothing();
    }

    private void complete(PublishOutcome outcome) {
        broker.router.receipts.getLast().done(outcome);
    }

    private static Publish again(QoS qos, int packetId) {
        return publish("jobs", String.valueOf(packetId), qos, packetId).withDup(true);
    }

    private void assertRouted(int count) {
        assertEquals(count, broker.router.published.size());
    }

    /** There is no DISCONNECT either, after which libmosquitto would not reconnect. */
    @ParameterizedTest
    @CsvSource({"V5, 1", "V5, 2", "V3_1_1, 1", "V3_1_1, 2", "V3_1, 1"})
    void aConnectionLastsHalfAMinuteAndGetsNoAcknowledgement(MqttVersion version, int qos) {
        TestClient client = rejected(version, QoS.of(qos));
        broker.pass(29_500);
        client.send(new Pingreq()).expect(new Pingresp()).expectOpen();
        broker.pass(1_000);
        client.expectNothing().expectClosed();
    }

    @Test
    void anOldConnectionAlsoOutwaitsABriefCondition() {
        TestClient client = open().in(MqttVersion.V5, "device");
        broker.pass(20_000);
        client.send(publish("jobs", "1", AT_LEAST_ONCE, 1));
        complete(FULL);
        broker.pass(14_500);
        client.expectOpen();
        broker.pass(1_000);
        client.expectClosed();
    }

    @ParameterizedTest
    @EnumSource
    void otherTopicsAreAcknowledgedAndSoNeverRepeated(MqttVersion version) {
        TestClient client = rejected(version, AT_LEAST_ONCE);
        for (int id = 2; id < 3 * RECEIVE_MAXIMUM; id++) {
            client.send(publish("readings", "x", AT_LEAST_ONCE, id));
            complete(STORED);
            client.expect(new Puback(id));
        }
    }

    @Test
    void permanentRejectionsKeepTheirCodes() {
        rejected(MqttVersion.V5, AT_LEAST_ONCE)
                .send(publish("secret/x", "2", AT_LEAST_ONCE, 2))
                .expect(new Puback(2, ReasonCode.NOT_AUTHORIZED));
    }

    @Test
    void aLaterMessageToTheSameTopicIsNotRouted() {
        rejected(MqttVersion.V5, AT_LEAST_ONCE)
                .send(publish("jobs", "2", AT_LEAST_ONCE, 2))
                .expectNothing();
        assertRouted(1);
    }

    /** Otherwise the retransmission of the first would be the topic's last value. */
    @Test
    void aStoredMessageBehindARejectedOneOfItsTopicIsNotAcknowledged() {
        TestClient client = open().in(MqttVersion.V5, "device");
        client.send(publish("jobs", "1", AT_LEAST_ONCE, 1), publish("jobs", "2", AT_LEAST_ONCE, 2));
        complete(STORED);
        broker.router.receipts.getFirst().done(FULL);
        client.expectNothing();
    }

    /** Many libraries ignore the Receive Maximum, and must not be disconnected early for it. */
    @ParameterizedTest
    @EnumSource
    void aClientWithoutAWindowIsStillRead(MqttVersion version) {
        TestClient client = rejected(version, AT_LEAST_ONCE);
        for (int id = 2; id < 3 * RECEIVE_MAXIMUM; id++) {
            client.send(publish("jobs", "x", AT_LEAST_ONCE, id));
        }
        client.send(publish("readings", "x", AT_MOST_ONCE, 0)).expectNothing().expectOpen();
        assertRouted(2);
    }

    /** ESP-IDF retransmits on a timer, and discards a message after 30 seconds. */
    @Test
    void retransmissionsOnTheSameConnectionSucceedInOrderWithoutAReconnect() {
        TestClient client = rejected(MqttVersion.V3_1_1, AT_LEAST_ONCE);
        client.send(publish("jobs", "2", AT_LEAST_ONCE, 2), again(AT_LEAST_ONCE, 2));
        assertRouted(1);
        for (int id = 1; id <= 2; id++) {
            client.send(again(AT_LEAST_ONCE, id));
            complete(STORED);
            client.expect(new Puback(id));
        }
        broker.pass(31_000);
        client.expectOpen();
    }

    @Test
    void aCleanSessionsQos2RetransmissionIsNeitherRoutedNorAcknowledged() {
        rejected(MqttVersion.V3_1_1, EXACTLY_ONCE).send(again(EXACTLY_ONCE, 1)).expectNothing();
        assertRouted(1);
    }

    private TestClient rejectedBySession(Publish... pipelined) {
        TestClient client = open().in(connect("device", properties(60, 10, Integer.MAX_VALUE, 0)));
        client.send(publish("jobs", "1", EXACTLY_ONCE, 1));
        List.of(pipelined).forEach(client::send);
        broker.sessions
                .last()
                .channel()
                .send(List.of(new Pubrec(1, ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR)));
        return client.expectNothing();
    }

    @Test
    void aPersistentSessionGetsQos2MessagesOnlyForOtherTopics() {
        Publish reading = publish("readings", "3", EXACTLY_ONCE, 3);
        TestClient client =
                rejectedBySession().send(publish("jobs", "2", EXACTLY_ONCE, 2), reading);
        assertEquals(List.of(reading), broker.sessions.packets.stream().skip(1).toList());
        broker.sessions.last().channel().send(List.of(new Pubrec(3)));
        client.expect(new Pubrec(3));
        broker.pass(30_500);
        client.expectNothing().expectClosed();
    }

    @Test
    void aNewLeaderGetsNoMessageAheadOfARejectedOne() {
        TestClient client = rejectedBySession(publish("jobs", "2", EXACTLY_ONCE, 2));
        broker.sessions.last().channel().leaderChanged();
        client.expectClosed();
    }

    @Test
    void aNewLeaderOtherwiseCostsNoReconnect() {
        TestClient client = rejectedBySession(publish("readings", "2", EXACTLY_ONCE, 2));
        broker.sessions.last().channel().leaderChanged();
        client.expectOpen();
    }
}
