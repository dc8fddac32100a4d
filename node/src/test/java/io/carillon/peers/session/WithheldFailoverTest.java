package io.carillon.peers.session;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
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
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A client stays connected while its permissions and its session's leader change. */
class WithheldFailoverTest {
    private final TestCluster cluster = TestCluster.of(3, 1);
    private final TestNode home = cluster.nodes.getFirst();
    private final TestConnection client =
            TestConnection.ask(home, "c", TestConnection.Options.DURABLE);
    private final List<String> received = new ArrayList<>();

    static LongStream seeds() {
        return Seeds.range(1, 10);
    }

    /** [MQTT-3.3.4-9] [MQTT-4.4.0-1] [MQTT-4.6.0-5] */
    @ParameterizedTest
    @MethodSource("seeds")
    void eachMessageArrivesOnceAndInOrder(long seed) {
        Random random = new Random(seed);
        QoS qos = QoS.of(1 + (int) (seed & 1));
        cluster.run();
        client.subscribe(1, "#");
        cluster.run();
        List<String> published = new ArrayList<>();
        for (int step = 0; step < 1_500; step++) {
            String topic = "abc".substring(random.nextInt(3));
            int dice = random.nextInt(100);
            if (dice < 4) {
                cluster.depose(0, random.nextInt(3));
                cluster.runWithoutCommit();
                cluster.elect(0, cluster.nodes.get(random.nextInt(3)));
                cluster.advanceMillis(300);
            } else if (dice < 9) {
                client.deny(topic);
            } else if (dice < 16) {
                client.pollPermissions();
            } else if (dice < 45) {
                published.add(topic + step);
                home.dispatch.publish(
                        new Publication(
                                TestConnection.message(topic, topic + step), qos, false, "p"),
                        _ -> {});
                cluster.run();
            } else if (dice < 70) {
                answer(random.nextInt(6));
            } else {
                cluster.runWithoutCommit();
            }
        }
        client.deny("");
        for (int idle = 0; idle < 3; idle = client.received.isEmpty() ? idle + 1 : 0) {
            answer(Integer.MAX_VALUE);
            client.pollPermissions();
            cluster.run();
        }
        Comparator<String> byTopic = Comparator.comparing(payload -> payload.charAt(0));
        assertEquals(
                published.stream().sorted(byTopic).toList(),
                received.stream().sorted(byTopic).toList());
        cluster.assertHealthy();
    }

    private void answer(int max) {
        assertTrue(
                client.received.stream().filter(Publish.class::isInstance).count()
                        <= TestNode.INFLIGHT_MAX);
        for (int i = 0; i < max && !client.received.isEmpty(); i++) {
            Packet packet = client.received.removeFirst();
            if (packet instanceof Publish publish) {
                received.add(new String(publish.message().payload(), UTF_8));
                client.send(
                        publish.qos() == AT_LEAST_ONCE
                                ? new Puback(publish.packetId())
                                : new Pubrec(publish.packetId()));
            } else if (packet instanceof Pubrel pubrel) {
                client.send(new Pubcomp(pubrel.packetId()));
            }
        }
    }
}
