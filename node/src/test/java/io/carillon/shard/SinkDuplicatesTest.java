package io.carillon.shard;

import static io.carillon.shard.TestSinks.drain;
import static io.carillon.shard.TestSinks.enrol;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.PublishSequence;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.store.Spaces;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither a full queue nor overlapping filters make a receiver get a message twice, or miss it. */
class SinkDuplicatesTest {
    private static final SinkSession FULL = TestSinks.session("full");
    private static final SinkSession HEALTHY = TestSinks.session("healthy");

    private TestNode node;

    @AfterEach
    void nothingFailedOnALoop() {
        node.assertHealthy();
    }

    private void startWithAFullSink(int shards) {
        node = TestNode.start(shards, TestSinks.settings(FULL.clientId()));
        enrol(node, FULL, "a");
        node.publish("a", "filler", QoS.AT_LEAST_ONCE);
        node.publish("a", "filler", QoS.AT_LEAST_ONCE);
        enrol(node, HEALTHY, "#");
    }

    private void crash() {
        node = node.crash();
        node.run();
    }

    private static Publish publish(int packetId, String topic, String payload, boolean dup) {
        return new Publish(
                TestNode.message(topic, payload), QoS.EXACTLY_ONCE, false, dup, packetId);
    }

    private List<String> reconnectAndSend(Packet... packets) {
        TestClient publisher = TestClient.durable(node, "p");
        publisher.send(packets);
        return publisher.take();
    }

    /** The second message takes a higher number to the sink's shard while the first is refused. */
    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "8,false", "8,true"})
    void aRetransmissionReachesOnlyTheSinkThatRefusedIt(int shards, boolean crashes) {
        startWithAFullSink(shards);
        for (int attempt = 0; attempt < 3; attempt++) {
            assertEquals(
                    List.of("pubrec #1 IMPLEMENTATION_SPECIFIC_ERROR", "pubrec #2"),
                    reconnectAndSend(
                            publish(1, "a", "x", attempt > 0), publish(2, "b", "y", attempt > 0)));
            if (crashes) {
                crash();
            }
        }
        drain(node, FULL);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals(
                    List.of("pubrec #1", "pubrec #2"),
                    reconnectAndSend(publish(1, "a", "x", true), publish(2, "b", "y", true)));
            if (crashes) {
                crash();
            }
        }
        assertEquals(
                List.of("pubcomp #1", "pubcomp #2"),
                reconnectAndSend(new Pubrel(1), new Pubrel(2)));
        assertEquals(List.of("x"), drain(node, FULL));
        assertEquals(List.of("x", "y"), drain(node, HEALTHY));
        assertEquals(1, node.rows(Spaces.INBOUND).size(), "only the newest number remains");
    }

    /** [MQTT-4.3.3-9] */
    @ParameterizedTest
    @CsvSource({"x,false", "other,true"})
    void aNewMessageMayReuseTheIdentifierOfARefusedOne(String payload, boolean dup) {
        startWithAFullSink(1);
        reconnectAndSend(publish(1, "a", "x", false));
        drain(node, FULL);
        crash();
        assertEquals(List.of("pubrec #1"), reconnectAndSend(publish(1, "a", payload, dup)));
        assertEquals(List.of(payload), drain(node, FULL));
        assertEquals(List.of("x", payload), drain(node, HEALTHY));
    }

    /** A node resends what a leader did not answer before it died, refused messages included. */
    @Test
    void theNextLeaderAcknowledgesNoRefusedMessageThatTheSinkLacks() {
        startWithAFullSink(1);
        int count = 150;
        for (int number = 1; number <= count; number++) {
            resend(number, "a");
        }
        assertEquals(ReasonCode.SUCCESS, resend(count + 1, "b"));
        crash();
        assertEquals(ReasonCode.SERVER_BUSY, resend(1, "a"));
        drain(node, FULL);
        for (int number = 1; number <= count; number++) {
            assertEquals(ReasonCode.SUCCESS, resend(number, "a"));
            assertEquals(ReasonCode.SUCCESS, resend(number, "a"));
            assertEquals(List.of("m" + number), drain(node, FULL));
        }
        assertEquals(count + 1, drain(node, HEALTHY).size());
    }

    private ReasonCode resend(int number, String topic) {
        TestNode.TestReceipt receipt =
                node.publish(
                        TestNode.publication(topic, "m" + number, QoS.AT_LEAST_ONCE, false)
                                .with(new PublishSequence(-7, number, true)));
        node.run();
        return receipt.outcome();
    }

    @Test
    void aRefusalByAClientsQueueIsRepeatedWithoutRoutingAgain() {
        node = TestNode.start(4, TestSinks.settings("offline"));
        TestClient offline = TestClient.durable(node, "offline");
        offline.subscribe("a", QoS.EXACTLY_ONCE);
        offline.vanish();
        node.publish("a", "filler", QoS.AT_LEAST_ONCE);
        node.publish("a", "filler", QoS.AT_LEAST_ONCE);
        enrol(node, HEALTHY, "#");
        for (int attempt = 0; attempt < 3; attempt++) {
            assertEquals(
                    List.of("pubrec #1 QUOTA_EXCEEDED"),
                    reconnectAndSend(publish(1, "a", "x", attempt > 0)));
            crash();
        }
        assertEquals(List.of("x"), drain(node, HEALTHY));
    }

    @Test
    void overlappingFiltersQueueAMessageOnce() {
        node = TestNode.start();
        List.of("a/1", "a/2", "b/1", "c/3")
                .forEach(topic -> node.publishRetained(topic, topic, QoS.AT_LEAST_ONCE));
        node.run();
        enrol(node, HEALTHY, "a/#", "+/1", "a/1");
        assertEquals(List.of("a/1", "a/2", "b/1"), drain(node, HEALTHY).stream().sorted().toList());
        node.publishRetained("a/1", "live", QoS.AT_LEAST_ONCE);
        assertEquals(List.of("live"), drain(node, HEALTHY));

        crash();
        enrol(node, HEALTHY, "a/#", "#");
        assertEquals(List.of("c/3"), drain(node, HEALTHY));
    }
}
