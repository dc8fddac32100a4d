package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.Carillonctl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delayed messages are listed and canceled by topic and user. */
@Tag("slow")
final class DelayedSelectionTest {
    private final Map<String, String> secrets = new HashMap<>();

    @TempDir Path directory;
    private HttpNode node;
    private Carillonctl ctl;

    @BeforeEach
    void start() throws Exception {
        node = new HttpNode(directory.resolve("data"), "delayed.enabled=true");
        ctl =
                new Carillonctl(
                        "127.0.0.1:" + node.broker().adminAddress().orElseThrow().getPort(),
                        directory);
        for (String user : List.of("ana", "bob")) {
            HttpNode.Answer created = node.send("PUT users/" + user, "{\"generateSecret\": true}");
            secrets.put(user, created.json().get("secret").getAsString());
        }
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void bothConditionsMustMatch() throws IOException {
        publish("ana", "lights/a", 300, 1);
        publish("ana", "doors/a", 2, 1);
        publish("bob", "lights/b", 3, 1);
        assertEquals(303, count("filter=lights/%23"));
        assertEquals(302, count("userName=ana"));
        assertEquals(0, count("userName=bob&filter=doors/a"));

        run(0, "Would cancel 303", "delayed cancel --topic=lights/+ --dry-run");
        run(0, "Canceled 300", "delayed cancel --topic=lights/+ --user=ana --yes");
        assertEquals(
                3, node.send("DELETE delayed?userName=bob", "").json().get("canceled").getAsInt());
        assertEquals(2, count("filter=%23"));
    }

    @Test
    void anUnclearSelectionCancelsNothing() throws IOException {
        publish("ana", "lights/a", 1, 1);
        node.send("DELETE delayed", "").assertProblem(400, "filter or a user");
        node.send("POST DelayedService/PurgeDelayed", "{\"filter\": \"#\", \"userName\": \"\"}")
                .assertProblem(400, "empty");
        run(2, "final topic", "delayed cancel --topic=$delayed/# --yes");
        run(2, "#", "delayed cancel --topic=#/a --yes");
        run(2, "ID alone", "delayed cancel 7 --user=ana");
        run(2, "ID alone", "delayed cancel");
        assertEquals(1, count("userName=ana"));
    }

    @Test
    void aLongScanContinuesOnTheNextPage() throws IOException {
        publish("ana", "bulk", 140, 500_000);
        publish("ana", "rare", 1, 1);
        assertEquals(0, count("filter=rare"));
        assertNotEquals(
                "",
                node.send("GET delayed?filter=rare", "").json().get("nextPageToken").getAsString());
        run(0, "rare .*ana", "delayed list --topic=rare --user=ana");
    }

    private void publish(String user, String topic, int count, int bytes) throws IOException {
        try (BlockingClient client =
                new BlockingClient(node.broker().address("tcp"), MqttVersion.V5)) {
            client.connect(
                    new Connect(
                            MqttVersion.V5,
                            user,
                            true,
                            0,
                            null,
                            user,
                            Objects.requireNonNull(secrets.get(user))
                                    .getBytes(StandardCharsets.UTF_8),
                            ConnectProperties.expiringAfter(0)));
            Message message = Message.of(Topic.of("$delayed/3600/" + topic), new byte[bytes]);
            for (int i = 0; i < count; i++) {
                client.send(new Publish(message, QoS.AT_LEAST_ONCE, false, false, 1));
                assertEquals(ReasonCode.SUCCESS, client.expect(Puback.class).reason());
            }
        }
    }

    private int count(String query) throws IOException {
        return node.send("GET delayed?pageSize=1000&" + query, "")
                .json()
                .getAsJsonArray("messages")
                .size();
    }

    private void run(int exit, String pattern, String command) {
        ctl.expect(exit, pattern, command.split(" "));
    }
}
