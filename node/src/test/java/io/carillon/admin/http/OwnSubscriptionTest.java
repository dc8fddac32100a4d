package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.client.BlockingClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Server-side subscriptions keep what a client has chosen for the same filter. */
final class OwnSubscriptionTest {
    @TempDir Path data;

    @Test
    void autoSubscribeChangesNothingAndAnOperatorOnlyTheQos() throws Exception {
        try (HttpNode node = new HttpNode(data, "autoSubscribe.filters=to/%c")) {
            try (BlockingClient pump = connect(node)) {
                var options =
                        new SubscriptionOptions(
                                QoS.EXACTLY_ONCE,
                                true,
                                true,
                                SubscriptionOptions.RetainHandling.IF_NEW);
                pump.send(
                        new Subscribe(
                                1,
                                List.of(new Subscribe.Request("to/pump", options)),
                                7,
                                UserProperties.NONE));
                pump.expect(Suback.class);
            }
            try (BlockingClient pump = connect(node)) {
                pump.subscribe("other", QoS.AT_MOST_ONCE); // handled after autoSubscribe
                assertDelivers(node, pump, QoS.EXACTLY_ONCE);
                node.send(
                        "POST subscriptions",
                        "{\"clientId\": \"pump\", \"filter\": \"to/pump\", \"qos\": 1}");
                assertDelivers(node, pump, QoS.AT_LEAST_ONCE);
            }
        }
    }

    private static BlockingClient connect(HttpNode node) throws IOException {
        BlockingClient client = new BlockingClient(node.broker().address("tcp"), MqttVersion.V5);
        client.connect("pump");
        return client;
    }

    private static void assertDelivers(HttpNode node, BlockingClient pump, QoS qos)
            throws IOException {
        node.send("POST publish/to/pump?qos=2&retain=true", "dose");
        Publish command = pump.expect(Publish.class);
        assertEquals(qos, command.qos());
        assertTrue(command.retain());
        assertArrayEquals(new int[] {7}, command.subscriptionIdentifiers());
    }
}
