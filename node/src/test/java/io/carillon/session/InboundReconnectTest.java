package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.PublishSequence;
import io.carillon.session.Inbound.Exchange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New QoS 2 messages that meet the open exchanges of an earlier connection. */
class InboundReconnectTest {
    private final SessionBench bench = SessionBench.of(16);

    private static Publish packet(int packetId, boolean dup, int payload) {
        Message message = Message.of(Topic.of("t"), new byte[] {(byte) payload});
        return new Publish(message, QoS.EXACTLY_ONCE, false, dup, packetId);
    }

    /** Publishes as a shard does from feature level 7 on. */
    private Exchange receive(int packetId, boolean dup, int payload) {
        Publish packet = packet(packetId, dup, payload);
        Inbound inbound = bench.session.inbound();
        inbound.closeIfForgotten(packet, bench);
        inbound.allowSeries();
        return bench.session.publish(packet, List.of(), bench.nowMillis, bench);
    }

    private List<String> routed(Exchange exchange, ReasonCode outcome) {
        bench.session.routed(exchange, OutcomeCodes.ofPeer(outcome, null), bench);
        return bench.take();
    }

    @Test
    void aMessageThatOvertakesARetransmissionDoesNotHideItsNumber() {
        PublishSequence first = receive(1, false, 1).sequence();
        bench.restart(true);
        PublishSequence second = receive(2, false, 2).sequence();
        bench.restart(true);
        PublishSequence third = receive(3, false, 3).sequence();

        assertEquals(
                3,
                Stream.of(first, second, third).map(PublishSequence::session).distinct().count());
        assertEquals(SessionBench.SESSION, PublishSequence.sessionOf(third.session()));
        assertEquals(
                new PublishSequence(first.session(), first.number(), true),
                receive(1, true, 1).sequence());
        assertEquals(
                new PublishSequence(second.session(), second.number(), true),
                receive(2, true, 2).sequence());
        assertEquals(
                new PublishSequence(third.session(), third.number() + 1, false),
                receive(4, false, 4).sequence());
    }

    /** After the next crash, Paho retransmits the older messages first. */
    @Test
    void retransmissionsBehindANewMessageDoNotHideItsNumber() {
        PublishSequence hello = receive(3, false, 3).sequence();
        PublishSequence first = receive(1, true, 1).sequence();
        PublishSequence second = receive(2, true, 2).sequence();

        assertNotEquals(hello.session(), first.session());
        assertEquals(first.session(), second.session());
    }

    @Test
    void retransmissionsInOrderStayInTheirSeries() {
        routed(receive(1, false, 1), ReasonCode.SUCCESS);
        receive(2, false, 2);
        bench.attach(16);
        receive(1, true, 1);
        receive(2, true, 2);
        assertEquals(3, receive(3, true, 3).sequence().number());
    }

    /** MQTT.js retransmits first, and without DUP. */
    @Test
    void aClientThatRetransmitsFirstStaysInItsSeries() {
        receive(1, false, 1);
        receive(2, false, 2);
        bench.restart(true);
        for (int id = 1; id <= 3; id++) {
            assertEquals(
                    new PublishSequence(SessionBench.SESSION, id, id < 3),
                    receive(id, false, id).sequence());
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRejectedMessageKeepsItsNumberBehindANewOneAfterALongAbsence(
            boolean restarted, boolean dup) {
        PublishSequence rejected = rejectWithoutReasonCode(1, 7);
        if (restarted) {
            bench.restart(true);
        }
        bench.nowMillis += 10 * RefusedPublishes.SETTLED_MILLIS;
        reconnectWithoutReasonCodes(2);
        routed(receive(2, false, 8), ReasonCode.SUCCESS);

        Exchange retry = receive(1, dup, 7);
        assertTrue(retry.isRetry());
        assertEquals(rejected.number(), retry.sequence().number());
    }

    @Test
    void aRejectionIsForgottenOnceTheNextConnectionHasSettled() {
        rejectWithoutReasonCode(1, 7);
        reconnectWithoutReasonCodes(2);
        receive(2, false, 8);
        bench.nowMillis += RefusedPublishes.SETTLED_MILLIS;
        receive(3, false, 9);
        assertEquals(0, bench.refusals.size());
    }

    @Test
    void aRebootedDeviceMayReuseTheIdentifierOfARejectedMessage() {
        rejectWithoutReasonCode(1, 7);
        reconnectWithoutReasonCodes(2);
        assertFalse(receive(1, false, 8).isRetry());
    }

    /** [MQTT-4.3.3-9] */
    @ParameterizedTest
    @CsvSource({"false, SERVER_BUSY", "true, QUOTA_EXCEEDED"})
    void afterAReasonCodeTheSameContentIsANewMessage(boolean resends, ReasonCode reason) {
        if (resends) {
            reconnectWithoutReasonCodes(1);
        }
        routed(receive(1, false, 7), reason);
        assertFalse(receive(1, false, 7).isRetry());
    }

    private PublishSequence rejectWithoutReasonCode(int packetId, int payload) {
        reconnectWithoutReasonCodes(1);
        Exchange exchange = receive(packetId, false, payload);
        routed(exchange, ReasonCode.SERVER_BUSY);
        return exchange.sequence();
    }

    private void reconnectWithoutReasonCodes(long attachment) {
        bench.attach(16);
        bench.session.inbound().begin(new PublishAttempt(attachment, 0));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRebootedDeviceMayReuseAnIdentifier(boolean restarted, boolean dup) {
        Exchange forgotten = receive(1, false, 1);
        routed(forgotten, ReasonCode.SUCCESS);
        if (restarted) {
            bench.restart(true);
        }
        bench.attach(16);
        assertEquals(2, receive(1, dup, 2).sequence().number());
    }

    @Test
    void afterARestartItMayAlsoRepeatThePayloadBehindANewMessage() {
        routed(receive(2, false, 7), ReasonCode.SUCCESS);
        bench.restart(true);
        long first = receive(1, false, 7).sequence().number();
        assertEquals(first + 1, receive(2, false, 7).sequence().number());
    }
}
