package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Provenance for the entries that the publishing matrix does not simulate. */
final class ProvenanceEntriesTest {
    private static final String TIME = "carillon-time=TIME";

    private static HttpNode node;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        try (HttpNode earlier = new HttpNode(data);
                BlockingClient forger = connect(earlier, "forger")) {
            forger.send(new Publish(forged("dev/old", 1), QoS.AT_LEAST_ONCE, true, false, 1));
            forger.expect(Puback.class);
        }
        node =
                new HttpNode(
                        data,
                        "provenance.filters=dev/+,$SYS/#",
                        "mqtt.maxPacketSize=2048",
                        "mqtt.maxUserProperties=2");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void anAnonymousPublisherAtItsLimitsHasNoUser() throws IOException {
        try (BlockingClient client = subscribe("pump", "dev/large")) {
            client.send(new Publish(forged("dev/large", 1_990), QoS.AT_MOST_ONCE, false, false, 0));
            assertEquals(List.of("unit=bar", "carillon-client-id=pump", TIME), next(client));
        }
    }

    @Test
    void aTopicAliasIsResolvedFirst() throws IOException {
        try (BlockingClient client = subscribe("valve", "dev/a")) {
            client.send(new byte[] {0x30, 11, 0, 5, 'd', 'e', 'v', '/', 'a', 3, 0x23, 0, 1});
            client.send(new byte[] {0x30, 6, 0, 0, 3, 0x23, 0, 1});
            assertEquals(List.of("carillon-client-id=valve", TIME), next(client));
            assertEquals(List.of("carillon-client-id=valve", TIME), next(client));
        }
    }

    @Test
    void otherTopicsAreUnchanged() throws IOException {
        try (BlockingClient client = subscribe("other", "other")) {
            client.send(new Publish(forged("other", 1), QoS.AT_MOST_ONCE, false, false, 0));
            assertEquals(List.of("carillon-user=root", "unit=bar"), next(client));
        }
    }

    @Test
    void anEarlierRetainedMessageGetsItsRealPublisher() throws IOException {
        try (BlockingClient client = subscribe("late", "dev/old")) {
            assertEquals(List.of("unit=bar", "carillon-client-id=forger"), next(client));
        }
    }

    @Test
    void aSysValueHasOnlyATime() throws IOException {
        try (BlockingClient client = subscribe("monitor", "$SYS/broker/version")) {
            assertEquals(List.of(TIME), next(client));
        }
    }

    @Test
    void importedMessagesLoseTheirClaims() throws IOException {
        String message =
                """
                {"topic": "dev/imported", "payload": "eA==", "qos": 1,
                 "userProperties": [{"name": "carillon-user", "value": "root"}]}
                """;
        String body =
                node.send(
                                "POST ImportService/ImportState",
                                """
                {"retained": [%s], "sessions": [{"clientId": "moved", "queue": [%s], "queueLength": 1}]}
                """
                                        .formatted(message, message))
                        .body();
        assertTrue(body.contains("IMPORTED"), body);
        try (BlockingClient queued = connect(node, "moved");
                BlockingClient retained = subscribe("new", "dev/imported")) {
            assertEquals(List.of(TIME), next(queued));
            assertEquals(List.of(TIME), next(retained));
        }
    }

    private static Message forged(String topic, int bytes) {
        return Message.of(Topic.of(topic), new byte[bytes])
                .with(MessageProperties.NONE.plus("carillon-user", "root").plus("unit", "bar"));
    }

    /** The client sends a user name that nothing verifies. */
    private static BlockingClient connect(HttpNode to, String id) throws IOException {
        BlockingClient client = new BlockingClient(to.broker().address("tcp"), MqttVersion.V5);
        client.connect(
                new Connect(
                        MqttVersion.V5,
                        id,
                        false,
                        0,
                        null,
                        "root",
                        null,
                        ConnectProperties.DEFAULT));
        return client;
    }

    private static BlockingClient subscribe(String id, String filter) throws IOException {
        BlockingClient client = connect(node, id);
        client.subscribe(filter, QoS.AT_MOST_ONCE);
        return client;
    }

    private static List<String> next(BlockingClient client) throws IOException {
        return ForwardedProperties.of(client.expect(Publish.class).message().properties())
                .users()
                .pairs()
                .stream()
                .map(
                        pair ->
                                pair.name()
                                        + "="
                                        + pair.value()
                                                .replaceFirst("^[-\\d]{10}T[:.\\d]{12}Z$", "TIME"))
                .toList();
    }
}
