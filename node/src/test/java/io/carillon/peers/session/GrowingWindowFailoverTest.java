package io.carillon.peers.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.api.Publication;
import io.carillon.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A persistent session's window grows, and its leader changes. */
@Tag("slow")
class GrowingWindowFailoverTest {
    private static final int RECEIVE_MAXIMUM = 400;
    private static final int MESSAGES = 8_000;

    private final TestCluster cluster = TestCluster.of(3, 1);
    private final TestNode home = cluster.nodes.getFirst();
    private final List<Integer> received = new ArrayList<>();
    private TestConnection client = ask();

    static LongStream seeds() {
        return Seeds.range(1, 6);
    }

    @Test
    void growsOnlyOnceTheBoundIsDurable() {
        fill(QoS.AT_LEAST_ONCE);
        for (int round = 0; round < 5; round++) {
            answer(MESSAGES);
            cluster.runWithoutCommit();
            assertEquals(TestNode.INFLIGHT_MAX, client.received.size());
        }
        grow();
    }

    /** [MQTT-3.3.1-1] */
    @Test
    void allThatWasSentCarriesDupAfterFailoversAndTakeovers() {
        fill(QoS.AT_LEAST_ONCE);
        grow();
        int committed = received.size();
        while (!client.received.isEmpty()) {
            answer(MESSAGES);
            cluster.runWithoutCommit();
        }
        int sent = received.size();
        assertTrue(sent - committed > 3 * RECEIVE_MAXIMUM && sent < MESSAGES, "sent " + sent);
        for (int leader = 1; leader <= 2; leader++) {
            client.congest(true);
            cluster.depose(0, 0);
            client = ask();
            cluster.runWithoutCommit();
            cluster.elect(0, cluster.nodes.get(leader));
            cluster.advanceMillis(300);
        }
        received.clear();
        while (received.isEmpty() || received.getLast() < sent - 1) {
            assertTrue(((Publish) client.received.getFirst()).dup());
            answer(1);
            cluster.run();
        }
        assertTrue(received.size() > 2 * RECEIVE_MAXIMUM, "resent " + received.size());
    }

    /** [MQTT-3.3.4-9] [MQTT-4.4.0-1] [MQTT-4.6.0-5] */
    @ParameterizedTest
    @MethodSource("seeds")
    void aConnectedClientGetsEachMessageOnceAndInOrder(long seed) {
        Random random = new Random(seed);
        fill(QoS.of(1 + (int) (seed & 1)));
        grow();
        for (int step = 0; step < 5_000 && received.size() < MESSAGES; step++) {
            answer(random.nextInt(2 * RECEIVE_MAXIMUM));
            cluster.runWithoutCommit();
            int dice = random.nextInt(10);
            if (dice == 0) {
                cluster.depose(0, random.nextInt(3));
                cluster.runWithoutCommit();
                cluster.elect(0, cluster.nodes.get(random.nextInt(3)));
                cluster.advanceMillis(300);
            } else if (dice < 4) {
                cluster.run();
            }
        }
        assertEquals(IntStream.range(0, MESSAGES).boxed().toList(), received);
        cluster.assertHealthy();
    }

    private TestConnection ask() {
        return TestConnection.ask(
                home, "c", TestConnection.Options.DURABLE.window(RECEIVE_MAXIMUM));
    }

    private void fill(QoS qos) {
        cluster.run();
        client.subscribe(1, "#");
        cluster.run();
        client.received.clear();
        client.allowWindow();
        for (int i = 0; i < MESSAGES; i++) {
            home.dispatch.publish(
                    new Publication(
                            TestConnection.message("t", Integer.toString(i)), qos, false, "p"),
                    _ -> {});
            if (i % 100 == 99) {
                cluster.run();
            }
        }
    }

    private void grow() {
        for (int round = 0; round < 30 && client.received.size() < RECEIVE_MAXIMUM; round++) {
            answer(MESSAGES);
            cluster.run();
        }
        assertEquals(RECEIVE_MAXIMUM, client.received.size());
    }

    private void answer(int max) {
        assertTrue(client.received.size() <= RECEIVE_MAXIMUM);
        List<Packet> answers = new ArrayList<>();
        while (answers.size() < max && !client.received.isEmpty()) {
            Packet packet = client.received.removeFirst();
            if (packet instanceof Publish publish) {
                received.add(Integer.valueOf(new String(publish.message().payload(), UTF_8)));
                answers.add(
                        publish.qos() == QoS.AT_LEAST_ONCE
                                ? new Puback(publish.packetId())
                                : new Pubrec(publish.packetId()));
            } else {
                answers.add(new Pubcomp(((Pubrel) packet).packetId()));
            }
        }
        client.send(answers.toArray(Packet[]::new));
    }
}
