package io.carillon.guard;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.PublishRequest;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Topic;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.RawConnection;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Topics with control characters, on which libmosquitto disconnects. */
final class PoisonTopicTest {
    private static final String SKIPPED = "carillon_dropped_total{cause=\"poison-topic\"}";

    @TempDir Path folder;
    private GuardedNode node;

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void controlCharactersAndNoncharactersAreRecognized() {
        for (int each : new int[] {1, 0x1F, 0x7F, 0x9F, 0xFDD0, 0xFDEF, 0xFFFE, 0x10FFFF}) {
            assertTrue(Topic.of("a" + Character.toString(each)).hasControlCharacter());
        }
        for (int each : new int[] {' ', '~', 0xA0, 0xFDF0, 0xFFFD, 0x1F600}) {
            assertFalse(Topic.of("a" + Character.toString(each)).hasControlCharacter());
        }
    }

    @Test
    void queuedMessagesAreSkippedAfterThreeDisconnects() throws Exception {
        queue("a\n", "b\n", "good");
        for (int i = 0; i < 3; i++) {
            abort(expect(connect("panel", false), "a\n", "b\n", "good"));
        }
        abort(expect(connect("panel", false), "good"));
        assertEquals(2, node.metric(SKIPPED));
        abort(expect(connect("other", false), "a\n", "b\n", "good"));
    }

    @Test
    void aClientThatTakesOneMessagePerConnectionLosesNone() throws Exception {
        String[] topics = {"1", "2", "3", "4", "a\n", "b\n", "c\n", "d\n", "e\n"};
        queue(topics);
        for (String topic : topics) {
            RawConnection client = connect("panel", false);
            Publish first = client.expect(Publish.class);
            assertEquals(topic, first.message().topic().name());
            client.send(new Puback(first.packetId()));
            abort(client);
        }
        assertEquals(0, node.metric(SKIPPED));
    }

    @ParameterizedTest
    @CsvSource({"panel,1", "'',0"})
    void aRetainedMessageIsSkippedForACleanSession(String clientId, int qos) throws Exception {
        node = new GuardedNode(folder);
        try (RawConnection publisher = node.connect("door")) {
            GuardedNode.publish(publisher, "a\n", true);
            for (int i = 0; i < 3; i++) {
                abort(expect(subscribe(connect(clientId, true), qos), "a\n"));
            }
            RawConnection client = subscribe(connect(clientId, true), qos);
            await().until(() -> node.metric(SKIPPED) == 1);
            GuardedNode.publish(publisher, "good", false);
            abort(expect(client, "good"));
        }
    }

    @Test
    void theSettingRejectsThemFromEverySource() throws Exception {
        node = new GuardedNode(folder, "mqtt.rejectControlCharacters=true");
        Message message = Message.of(Topic.of("a\n"), new byte[1]);
        try (RawConnection subscriber = subscribe(connect("panel", true), 1);
                RawConnection v5 = node.connect("v5");
                RawConnection v3 = connect("v3", false);
                RawConnection withWill = node.open();
                AdminCalls admin = node.admin()) {
            v5.send(new Publish(message, QoS.AT_MOST_ONCE, false, false, 0));
            assertEquals(ReasonCode.TOPIC_NAME_INVALID, GuardedNode.publish(v5, "a\n", true));
            v5.send(new Publish(message, QoS.EXACTLY_ONCE, false, false, 7));
            assertEquals(ReasonCode.TOPIC_NAME_INVALID, v5.expect(Pubrec.class).reason());
            v3.send(new Publish(message, QoS.EXACTLY_ONCE, false, false, 7));
            v3.expectClosed();
            // CONNECT of client "w" with an empty will on "a\n".
            withWill.send(
                    HexFormat.of().parseHex("101500044d5154540506000000000177000002610a0000"));
            assertEquals(ReasonCode.TOPIC_NAME_INVALID, withWill.expect(Connack.class).reason());
            PublishRequest request = PublishRequest.newBuilder().setTopic("a\n").build();
            var refusal =
                    assertThrows(
                            StatusRuntimeException.class, () -> admin.messages().publish(request));
            assertEquals(Status.Code.INVALID_ARGUMENT, refusal.getStatus().getCode());
            GuardedNode.publish(v5, "good", false);
            expect(subscriber, "good");
        }
        assertEquals(6, node.metric("carillon_publishes_refused_total{cause=\"poison-topic\"}"));
    }

    private void queue(String... topics) throws Exception {
        node = new GuardedNode(folder);
        abort(subscribe(connect("panel", false), 1));
        abort(subscribe(connect("other", false), 1));
        try (RawConnection publisher = node.connect("door")) {
            for (String topic : topics) {
                assertEquals(ReasonCode.SUCCESS, GuardedNode.publish(publisher, topic, false));
            }
        }
    }

    private RawConnection connect(String clientId, boolean clean) throws IOException {
        RawConnection client = new RawConnection(node.address("tcp"), MqttVersion.V3_1_1);
        client.send(
                new Connect(
                        MqttVersion.V3_1_1,
                        clientId,
                        clean,
                        0,
                        null,
                        null,
                        null,
                        ConnectProperties.DEFAULT));
        assertEquals(ReasonCode.SUCCESS, client.expect(Connack.class).reason());
        return client;
    }

    private static RawConnection subscribe(RawConnection client, int qos) throws IOException {
        client.send(new byte[] {(byte) 0x82, 6, 0, 1, 0, 1, '#', (byte) qos});
        client.expect(Suback.class);
        return client;
    }

    private static RawConnection expect(RawConnection client, String... topics) throws IOException {
        for (String topic : topics) {
            assertEquals(topic, client.expect(Publish.class).message().topic().name());
        }
        return client;
    }

    /**
     * Closes without DISCONNECT. An invalid packet lets the test see when the broker has closed.
     */
    private static void abort(RawConnection client) throws IOException {
        try (client) {
            client.send(new byte[2]);
            client.awaitClosed();
        }
    }
}
