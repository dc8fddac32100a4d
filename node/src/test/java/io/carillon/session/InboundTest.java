package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.InboundRow;
import io.carillon.session.Inbound.Exchange;
import io.carillon.session.PublishOutcome.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** QoS 2 messages that the client of a durable session publishes. */
class InboundTest {
    private final SessionBench bench = SessionBench.of(16);

    private Exchange publish(int packetId, boolean dup) {
        Message message = Message.of(Topic.of("t"), new byte[1]);
        Publish packet = new Publish(message, QoS.EXACTLY_ONCE, false, dup, packetId);
        return bench.session.publish(packet, List.of(), bench.nowMillis, bench);
    }

    private List<String> routed(Exchange exchange, ReasonCode outcome) {
        bench.session.routed(exchange, OutcomeCodes.ofPeer(outcome, null), bench);
        return bench.take();
    }

    private List<String> pubrel(int packetId) {
        bench.session.acknowledge(new Pubrel(packetId), bench);
        return bench.take();
    }

    /** [MQTT-4.3.3-8] [MQTT-4.3.3-9] [MQTT-4.3.3-11] [MQTT-4.3.3-12] */
    @Test
    void aMessageIsNumberedRoutedAnsweredAndLetGo() {
        Exchange exchange = publish(7, false);
        assertEquals(SessionBench.SESSION, exchange.sequence().session());
        assertEquals(1, exchange.sequence().number());
        assertFalse(exchange.sequence().repeat());
        assertEquals(List.of(), bench.take());
        assertEquals(List.of("pubrec #7"), routed(exchange, ReasonCode.SUCCESS));
        assertEquals(List.of("pubcomp #7"), pubrel(7));
        assertEquals(List.of("received #7 as 1", "completed #7"), bench.takeRecords());
        assertEquals(0, bench.session.inbound().open());
    }

    /** [MQTT-4.3.3-10] */
    @Test
    void aRepeatIsNotRoutedAgain() {
        Exchange exchange = publish(7, false);
        assertNull(publish(7, true));
        routed(exchange, ReasonCode.SUCCESS);
        assertNull(publish(7, true));
        assertEquals(List.of("pubrec #7"), bench.take());
        pubrel(7);
        assertEquals(2, publish(7, false).sequence().number());
    }

    /** [MQTT-4.6.0-3] */
    @Test
    void answersKeepTheOrderOfTheMessages() {
        Exchange first = publish(1, false);
        Exchange second = publish(2, false);
        assertEquals(List.of(), routed(second, ReasonCode.SUCCESS));
        assertNull(publish(2, true));
        assertEquals(List.of(), bench.take(), "a repeat does not answer before the first");
        assertEquals(
                List.of("pubrec #1 NO_MATCHING_SUBSCRIBERS", "pubrec #2"),
                routed(first, ReasonCode.NO_MATCHING_SUBSCRIBERS));
    }

    /** [MQTT-4.3.3-9]: an error ends the exchange, the identifier is free. */
    @Test
    void aRefusedMessageMayBeSentAgain() {
        Exchange refused = publish(1, false);
        assertEquals(
                List.of("pubrec #1 QUOTA_EXCEEDED"), routed(refused, ReasonCode.QUOTA_EXCEEDED));
        assertEquals(0, bench.session.inbound().open());
        Exchange again = publish(1, false);
        assertEquals(2, again.sequence().number());
        assertEquals(List.of("pubrec #1"), routed(again, ReasonCode.SUCCESS));
    }

    @Test
    void aPubrelThatComesTooEarlyEndsTheExchangeOfItsTimeOnly() {
        Exchange early = publish(1, false);
        assertEquals(List.of("pubcomp #1"), pubrel(1));
        Exchange next = publish(1, false);
        assertNotNull(next);
        routed(early, ReasonCode.QUOTA_EXCEEDED);
        assertEquals(1, bench.session.inbound().open());
        assertEquals(List.of("pubrec #1"), routed(next, ReasonCode.SUCCESS));
    }

    @Test
    void anUnknownPubrelIsAnswered() {
        assertEquals(List.of("pubcomp #3 PACKET_IDENTIFIER_NOT_FOUND"), pubrel(3));
        assertEquals(List.of(), bench.takeRecords());
    }

    /** [MQTT-4.4.0-1] */
    @Test
    void afterARestartARepeatIsRoutedUnderItsNumber() {
        publish(1, false);
        routed(publish(2, false), ReasonCode.SUCCESS);
        bench.restart(true);
        Exchange again = publish(1, true);
        assertEquals(1, again.sequence().number());
        assertTrue(again.sequence().repeat());
        assertEquals(List.of("pubrec #1"), routed(again, ReasonCode.SUCCESS));
        assertEquals(List.of("pubcomp #2"), pubrel(2));
        assertEquals(List.of("pubcomp #1"), pubrel(1));
        bench.restart(false);
        assertEquals(3, publish(1, false).sequence().number());
    }

    /**
     * A message that the crash has lost gets the same number again, because shards may already have
     * it.
     */
    @Test
    void aRepeatOfWhatTheStoreNeverSawIsMarked() {
        Exchange unknown = publish(1, true);
        assertEquals(1, unknown.sequence().number());
        assertTrue(unknown.sequence().repeat());
    }

    /** The client continues with the next leader, and is disconnected before it reads PUBREC. */
    @Test
    void whatWasAnsweredKeepsItsNumber() {
        bench.session.restore(9);
        bench.session.restore(2, new InboundRow(8, List.of()));
        bench.session.restore(3, new InboundRow(9, List.of()));
        assertEquals(9, publish(3, true).sequence().number());
        assertEquals(10, publish(4, false).sequence().number());
        assertEquals(8, publish(2, true).sequence().number());
        assertEquals(List.of("received #4 as 10"), bench.takeRecords());
    }

    /**
     * A refused message is resent, and neither its client nor the new leader knows of the refusal.
     */
    @Test
    void aRetransmissionBehindANewNumberIsRenumbered() {
        bench.session.restore(9);
        bench.session.restore(2, new InboundRow(8, List.of()));
        bench.session.restore(3, new InboundRow(9, List.of()));
        assertEquals(10, publish(1, true).sequence().number());
        assertEquals(11, publish(2, true).sequence().number());
        assertTrue(publish(3, true).sequence().repeat());
        assertEquals(
                List.of(
                        "completed #2",
                        "completed #3",
                        "received #1 as 10",
                        "received #2 as 11",
                        "received #3 as 12"),
                bench.takeRecords());
        assertEquals(3, bench.session.inbound().open());
    }

    @Test
    void aRefusalOutlivesRetransmissionsAndExpiresWithLaterNewMessages() {
        routed(publish(1, false), ReasonCode.SERVER_BUSY);
        bench.nowMillis += RefusedPublishes.SETTLED_MILLIS;
        routed(publish(2, true), ReasonCode.SUCCESS);
        Exchange retry = publish(1, true);
        assertEquals(1, retry.sequence().number());
        routed(retry, ReasonCode.SERVER_BUSY);
        publish(3, false);
        assertEquals(1, bench.refusals.size());

        bench.nowMillis += RefusedPublishes.SETTLED_MILLIS;
        publish(4, false);
        assertEquals(0, bench.refusals.size());
    }

    /** The connection does not forward a retransmission that follows a rejected one. */
    @Test
    void aRefusalStaysWhileTheMessageBeforeItIsStillRejected() {
        routed(publish(1, false), ReasonCode.SERVER_BUSY);
        routed(publish(2, false), ReasonCode.SERVER_BUSY);
        bench.nowMillis += RefusedPublishes.SETTLED_MILLIS;
        routed(publish(1, true), ReasonCode.SERVER_BUSY);
        publish(3, false);
        assertEquals(2, publish(2, true).sequence().number());
    }

    /** Each retry, routed by its old partition count, would pause the added partitions again. */
    @Test
    void aRetryThatNoReceiverRejectedIsNotRoutedAgain() {
        routed(publish(1, false), ReasonCode.SERVER_BUSY);
        routed(publish(1, true), ReasonCode.QUOTA_EXCEEDED);
        bench.attach(16);
        assertNull(publish(1, true));
        assertEquals(List.of("pubrec #1 QUOTA_EXCEEDED"), bench.take());
    }

    @Test
    void refusalsAreBounded() {
        for (int id = 1; id <= RefusedPublishes.COUNT_MAX + 5; id++) {
            routed(publish(id, false), ReasonCode.QUOTA_EXCEEDED);
        }
        assertEquals(RefusedPublishes.COUNT_MAX, bench.refusals.size());
        assertEquals(6, bench.refusals.firstKey());
    }

    @Test
    void aRecordedRejectionKeepsTheNumber() {
        bench.session.routed(publish(1, false), Reason.DISK_FULL.because("full"), bench);
        assertEquals(1, publish(1, true).sequence().number());
    }

    @Test
    void anUnrecordedRejectionDoesNotKeepTheNumber() {
        bench.session.routed(publish(1, false), Reason.NOT_SENT.because("too large"), bench);
        assertEquals(2, publish(1, true).sequence().number());
    }

    /** A second PUBREC could acknowledge the next message with that identifier. */
    @Test
    void aNewConnectionGetsOnePubrecPerRetransmissionInItsOrder() {
        routed(publish(1, false), ReasonCode.SUCCESS);
        Exchange second = publish(2, false);
        Exchange third = publish(3, false);
        bench.attach(16);
        assertEquals(List.of(), routed(second, ReasonCode.SUCCESS));
        for (int id = 1; id <= 3; id++) {
            assertNull(publish(id, true));
        }
        assertEquals(List.of("pubrec #1", "pubrec #2"), bench.take());
        assertEquals(List.of("pubrec #3"), routed(third, ReasonCode.SUCCESS));
    }

    /**
     * The first message's PUBREC is still on a slow link during the failover, and is then lost with
     * that link.
     */
    @Test
    void aNewMessageAfterAFailoverDoesNotRenumberAnAnsweredOne() {
        bench.session.restore(1, new InboundRow(8, List.of()));
        bench.session.reattach(16);
        assertEquals(9, publish(2, true).sequence().number());
        bench.attach(16);
        assertEquals(8, publish(1, true).sequence().number());
    }

    @Test
    void afterAFailoverARetransmissionBehindANewNumberIsRenumbered() {
        bench.session.restore(2, new InboundRow(7, List.of()));
        bench.session.restore(3, new InboundRow(8, List.of()));
        bench.session.reattach(16);
        assertEquals(9, publish(1, true).sequence().number());
        assertEquals(10, publish(2, true).sequence().number());
        bench.attach(16);
        assertNull(publish(2, true));
        assertEquals(11, publish(3, true).sequence().number());
        assertEquals(3, bench.session.inbound().open());
    }
}
