package io.carillon.guard;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import io.carillon.testing.RawConnection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state that disconnected clients leave behind is bounded in bytes. */
final class LeftoversTest {
    private static final int WILL_BYTES = 50_000;
    private static final int HOUR_SECONDS = 3_600;

    @TempDir Path folder;

    /** Leaves a session with a large delayed will, and returns the CONNACK's reason code. */
    private static ReasonCode leaveSession(GuardedNode node, MqttVersion version, String clientId)
            throws IOException {
        Message message = Message.of(Topic.of("ghosts/" + clientId), new byte[WILL_BYTES]);
        ConnectProperties lasting = ConnectProperties.expiringAfter(HOUR_SECONDS);
        boolean isV5 = version.hasProperties();
        try (RawConnection ghost = new RawConnection(node.address("tcp"), version)) {
            ghost.send(
                    new Connect(
                            version,
                            clientId,
                            false,
                            0,
                            new Will(
                                    message, QoS.AT_LEAST_ONCE, false, isV5 ? HOUR_SECONDS : 0, -1),
                            null,
                            null,
                            isV5 ? lasting : ConnectProperties.DEFAULT));
            return ghost.expect(Connack.class).reason();
        }
    }

    @Test
    void sessionsUnderEverNewIds() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, "mqtt.sessions.maxBytes=256KiB");
                RawConnection client = node.connect("harmless")) {
            SubscriptionOptions options = SubscriptionOptions.of(QoS.AT_MOST_ONCE);
            client.send(Subscribe.of(1, "ghosts/#", options));
            client.expect(Suback.class);
            for (int i = 0; i < 5; i++) {
                assertEquals(ReasonCode.SUCCESS, leaveSession(node, MqttVersion.V5, "ghost-" + i));
            }
            // A node that has just started refuses instead, for up to a second.
            await().until(
                            () ->
                                    leaveSession(node, MqttVersion.V5, "ghost-5")
                                            == ReasonCode.SUCCESS);

            // Deleting a session publishes its will, and frees the space.
            Message will = client.expect(Publish.class).message();
            assertTrue(will.topic().name().matches("ghosts/ghost-[0-4]"), will.topic().name());
            assertEquals(WILL_BYTES, will.payload().length);
            await().until(() -> node.metric("carillon_sessions_displaced_total") == 1);
            double bytes = node.metric("carillon_sessions_bytes");
            assertTrue(bytes > 5 * WILL_BYTES && bytes < 256 << 10, bytes + " bytes");
        }
    }
}
