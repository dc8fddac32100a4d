package io.carillon.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.GetClientRequest;
import io.carillon.api.v1.GetClusterRequest;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.mqtt.packet.Will;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.RawConnection;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each attack is stopped by its guard and counted in a metric, while another client is served
 * throughout.
 */
@Tag("slow")
final class AttackTest {
    private static final int ATTACKERS = 50;
    private static final String SOON = "mqtt.connectTimeout=1s";

    @TempDir Path folder;
    private final List<Socket> attackers = new ArrayList<>();

    @AfterEach
    void hangUp() throws IOException {
        for (Socket each : attackers) {
            each.close();
        }
    }

    /** Opens connections from a separate address, which send this prefix and then stall. */
    private void attack(InetSocketAddress target, int count, byte[] start) throws IOException {
        for (int i = 0; i < count; i++) {
            InetAddress from = InetAddress.getByName("127.0.0.66");
            Socket socket = new Socket(target.getAddress(), target.getPort(), from, 0);
            attackers.add(socket);
            try {
                socket.getOutputStream().write(start);
            } catch (IOException e) {
                // A guard has closed the connection at once.
            }
        }
    }

    private static void assertServed(RawConnection client) throws IOException {
        assertFalse(GuardedNode.publish(client, "still/here", false).isError());
    }

    private void assertTimedOut(GuardedNode node, String listener, byte[] start) throws Exception {
        try (RawConnection client = node.connect("harmless")) {
            attack(node.address(listener), ATTACKERS, start);
            // The count is also 1 before the node has accepted the other connections.
            await().until(
                            () -> {
                                assertServed(client);
                                return timeouts(node) >= ATTACKERS
                                        && node.metric("carillon_connections") == 1;
                            });
        }
    }

    /**
     * Sums both kinds of timeout. They are equally long, so on a busy machine one connection can
     * hit both.
     */
    private static double timeouts(GuardedNode node) throws Exception {
        return node.metric("carillon_connects_total{outcome=\"timeout\"}")
                + node.metric("carillon_tls_failures_total");
    }

    @Test
    void guessingATokenOfTheAdminApi() throws Exception {
        try (GuardedNode node = new GuardedNode(folder);
                AdminCalls stranger = node.admin("a guess")) {
            GetClientRequest question = GetClientRequest.newBuilder().setClientId("a").build();
            StatusRuntimeException refused =
                    assertThrows(
                            StatusRuntimeException.class,
                            () -> stranger.clients().getClient(question));
            assertEquals(Status.Code.UNAUTHENTICATED, refused.getStatus().getCode());
            String refusals = "carillon_admin_refused_total{cause=\"not-authenticated\"}";
            assertEquals(1, node.metric(refusals));
        }
    }

    @Test
    void connectionsToTheAdminApiWithoutALogIn() throws Exception {
        try (GuardedNode node = new GuardedNode(folder);
                AdminCalls operator = node.admin()) {
            GetClusterRequest question = GetClusterRequest.getDefaultInstance();
            assertEquals(1, operator.cluster().getCluster(question).getNodesCount());
            byte[] http2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
            attack(node.adminAddress(), 4 * ATTACKERS, http2);
            await().until(() -> node.metric("carillon_connections_over_limit_total") > ATTACKERS);
            assertEquals(1, operator.cluster().getCluster(question).getNodesCount());
            try (AdminCalls another = node.admin()) {
                assertEquals(1, another.cluster().getCluster(question).getNodesCount());
            }
        }
    }

    @Test
    void webSocketHandshakesThatNeverEnd() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, SOON)) {
            assertTimedOut(
                    node, "websocket", "GET /mqtt HTTP/1.1\r\nHost: a\r\n".getBytes(US_ASCII));
        }
    }

    @Test
    void silentSocketsAtTheConnectionLimit() throws Exception {
        try (GuardedNode node =
                        new GuardedNode(
                                folder, "mqtt.maxConnections=3", "mqtt.connectTimeout=10m");
                RawConnection connected = node.connect("connected")) {
            attack(node.address("tcp"), 2, new byte[0]);
            await().until(() -> node.metric("carillon_connections") == 3);

            await().ignoreExceptions()
                    .untilAsserted(
                            () -> {
                                try (RawConnection newcomer = node.connect("newcomer")) {
                                    assertServed(newcomer);
                                }
                            });
            assertServed(connected);
        }
    }

    @Test
    void connectsThatNeverEnd() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, SOON)) {
            assertTimedOut(node, "tcp", HexFormat.of().parseHex("10ff7f00044d5154540502"));
        }
    }

    /** Sending single bytes does not extend the connect timeout. */
    @Test
    void connectsByteByByte() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, SOON);
                RawConnection client = node.connect("harmless")) {
            attack(node.address("tcp"), ATTACKERS, HexFormat.of().parseHex("10ff7f"));
            await().until(
                            () -> {
                                assertServed(client);
                                for (Socket each : attackers) {
                                    drip(each);
                                }
                                return timeouts(node) >= ATTACKERS
                                        && node.metric("carillon_connections") == 1;
                            });
            assertEquals(ATTACKERS, node.metric("carillon_connects_total{outcome=\"timeout\"}"));
        }
    }

    private static void drip(Socket socket) {
        try {
            socket.getOutputStream().write(0);
        } catch (IOException e) {
            // The timeout has closed the connection.
        }
    }

    @Test
    void tlsHandshakesThatNeverEnd() throws Exception {
        X509Bundle server =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=server")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        Path certificate =
                Files.writeString(folder.resolve("server.pem"), server.getCertificatePathPEM());
        Path key = Files.writeString(folder.resolve("server.key"), server.getPrivateKeyPEM());
        try (GuardedNode node =
                new GuardedNode(
                        folder.resolve("data"),
                        SOON,
                        "listeners.tls.type=mqtts",
                        "listeners.tls.bind=127.0.0.1:0",
                        "listeners.tls.tls.certificate=" + certificate,
                        "listeners.tls.tls.privateKey=" + key)) {
            // The start of a TLS record.
            assertTimedOut(node, "tls", HexFormat.of().parseHex("1603010200010001fc0303"));
        }
    }

    @Test
    void aFloodOfConnectionsFromOneAddress() throws Exception {
        try (GuardedNode node =
                        new GuardedNode(
                                folder,
                                "mqtt.connectionRate.perAddress=1",
                                "mqtt.connectionRate.burst=10");
                RawConnection client = node.connect("harmless")) {
            attack(node.address("tcp"), 4 * ATTACKERS, new byte[0]);
            await().until(() -> node.metric("carillon_connections_over_rate_total") > ATTACKERS);
            assertTrue(node.metric("carillon_connections") < ATTACKERS);
            assertServed(client);
            node.connect("another").close();
        }
    }

    @Test
    void aFloodOfRetainedMessages() throws Exception {
        try (GuardedNode node =
                        new GuardedNode(
                                folder,
                                "mqtt.retained.maxMessages=10",
                                BrokerProcess.REPORT_REJECTIONS);
                RawConnection flood = node.connect("flood");
                RawConnection client = node.connect("harmless")) {
            assertEquals(ReasonCode.SUCCESS, GuardedNode.publish(client, "kept", true));
            int refused = 0;
            for (int i = 0; i < ATTACKERS; i++) {
                refused +=
                        GuardedNode.publish(flood, "flood/" + i, true) == ReasonCode.QUOTA_EXCEEDED
                                ? 1
                                : 0;
            }
            assertTrue(refused >= ATTACKERS - 10, refused + " were refused");
            assertTrue(
                    node.metric("carillon_publishes_refused_total{cause=\"not-stored\"}")
                            >= refused);
            assertEquals(ReasonCode.SUCCESS, GuardedNode.publish(client, "kept", true));
        }
    }

    /**
     * The wills are published, and their retained messages are stored beyond the limit, since no
     * client could resend them.
     */
    @Test
    void aFloodOfWills() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, "mqtt.retained.maxMessages=10");
                RawConnection client = node.connect("harmless")) {
            for (int i = 0; i < ATTACKERS; i++) {
                try (RawConnection doomed = node.open()) {
                    Message message = Message.of(Topic.of("flood/" + i), new byte[100]);
                    doomed.send(
                            new Connect(
                                    MqttVersion.V5,
                                    "doomed-" + i,
                                    true,
                                    0,
                                    new Will(message, QoS.AT_LEAST_ONCE, true, 0, -1),
                                    null,
                                    null,
                                    ConnectProperties.DEFAULT));
                    assertEquals(ReasonCode.SUCCESS, doomed.expect(Connack.class).reason());
                }
            }
            await().until(() -> node.metric("carillon_wills_total") == ATTACKERS);
            await().until(() -> node.metric("carillon_retained_messages") == ATTACKERS);
            assertServed(client);
        }
    }

    @Test
    void aFloodOfSubscriptions() throws Exception {
        try (GuardedNode node = new GuardedNode(folder, "mqtt.maxSubscriptionsPerClient=10");
                RawConnection flood = node.connect("flood");
                RawConnection client = node.connect("harmless")) {
            // The limit of ten also applies to the filters in one SUBSCRIBE.
            for (int packet = 1; packet <= 5; packet++) {
                String start = "flood/" + packet + "/";
                List<Subscribe.Request> some =
                        IntStream.range(0, 10)
                                .mapToObj(i -> start + i)
                                .map(
                                        filter ->
                                                new Subscribe.Request(
                                                        filter,
                                                        SubscriptionOptions.of(QoS.AT_MOST_ONCE)))
                                .toList();
                flood.send(new Subscribe(packet, some, 0, UserProperties.NONE));
                ReasonCode each = packet == 1 ? ReasonCode.SUCCESS : ReasonCode.QUOTA_EXCEEDED;
                assertEquals(
                        List.of(each),
                        flood.expect(Suback.class).reasons().stream().distinct().toList());
            }
            assertEquals(
                    40, node.metric("carillon_subscriptions_refused_total{cause=\"too-many\"}"));
            assertServed(client);
        }
    }

    /** Two devices that share a client ID, or one that keeps failing. */
    @Test
    void aClientThatConnectsAgainAndAgain() throws Exception {
        try (GuardedNode node =
                        new GuardedNode(
                                folder, "mqtt.flapping.connects=5", "mqtt.flapping.within=1h");
                RawConnection client = node.connect("harmless")) {
            for (int i = 0; i < 6; i++) {
                node.connect("twin").close();
            }
            await().until(() -> answer(node, "twin") == ReasonCode.BANNED);
            assertEquals(1, node.metric("carillon_flapping_bans_total"));
            assertServed(client);

            Carillonctl carillonctl = node.carillonctl();
            carillonctl.expect("client +twin .* more than 5 times", "ban", "list");
            carillonctl.expect("no longer banned", "ban", "lift", "--client", "twin");
            assertEquals(ReasonCode.SUCCESS, answer(node, "twin"));
        }
    }

    private static ReasonCode answer(GuardedNode node, String clientId) throws IOException {
        try (RawConnection client = node.open()) {
            return GuardedNode.connect(client, clientId);
        }
    }

    /**
     * The heap stays above its limit, which is only one percent, so that the test needs little
     * memory.
     */
    @Test
    void moreThanTheNodeCanTake() throws Exception {
        byte[][] ballast =
                new byte[(int) (Runtime.getRuntime().maxMemory() / 50 >> 20) + 1][1 << 20];
        try (GuardedNode node = new GuardedNode(folder, "mqtt.overload.heapPercent=1");
                RawConnection client = node.connect("harmless")) {
            awaitWhileCollecting(() -> node.metric("carillon_overload") > 0);
            assertEquals(ReasonCode.SERVER_BUSY, answer(node, "new"));
            assertEquals("{\"status\":\"ready\"}\n", node.page("/health/ready"));
            awaitWhileCollecting(() -> node.metric("carillon_overload") == 2);
            assertServed(client); // still served by the bytes in flight when reading stops
            assertEquals(1, ballast[0].length >> 20);
        }
    }

    /**
     * The node judges the heap by a garbage collection of the last ten seconds. A full collection
     * also pauses the node's checks, for seconds if other tests have filled the heap, so several
     * checks must fit between two collections.
     */
    private static void awaitWhileCollecting(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(4))
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            if (condition.call()) {
                                return true;
                            }
                            System.gc();
                            return false;
                        });
    }
}
