package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.UserClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An operator learns from one command why a device is not connected, and what a change does to it.
 */
final class ClientStoryTest extends AccessFixture {
    @BeforeEach
    void startNode() throws Exception {
        start("cluster.shards=1", "mqtt.maxPacketSize=2KiB");
    }

    @Test
    void aWrongPasswordShowsInStatusStoryAndExplain() throws IOException {
        String secret = device("pump");
        try (UserClient app = new UserClient(mqtt(), "app", "app", device("app"), 0, null)) {
            assertTrue(app.subscribes("#"));
            try (UserClient pump = new UserClient(mqtt(), "p", "pump", "wrong", 0, null)) {
                assertTrue(pump.answer().isError());
            }
            expect(
                    0,
                    "(?s)healthy.*CarillonClientsRejected.*p \\(user pump\\): wrong password",
                    "status");
            expect(3, "p was rejected at its last login: wrong password", "client show p");
            expect(
                    7,
                    "the publisher p cannot log in.*wrong password",
                    "explain -c app -t a --from p");
            expect(0, "no publisher was checked", "explain -c app -t a");
            expect(0, "may not reach.*cannot be checked", "explain -c app -t a --from unknown");

            try (UserClient pump = new UserClient(mqtt(), "p", "pump", secret, 0, null)) {
                pump.accepted();
                assertTrue(
                        ok("GET explain?clientId=app&topic=a&publisher=p", "")
                                .get("publisherChecked")
                                .getAsBoolean());
            }
            expect(0, "may not reach", "explain -c app -t a --from p");
        }
    }

    @Test
    void aRevocationNamesTheStatusTopicThatItLeavesBehind() throws IOException {
        try (UserClient app = new UserClient(mqtt(), "app", "app", device("app"), 0, null);
                UserClient pump =
                        new UserClient(mqtt(), "p", "pump", device("pump"), 600, "status/p")) {
            assertTrue(app.subscribes("#"));
            pump.accepted();
            command("wills of its clients are dropped.*status/p", "user revoke pump");
            pump.expectRevoked();

            expect(
                    0,
                    "(?s)p is locked out: user pump is revoked. Its will was dropped, so status/p.*Last connected",
                    "client show p");
            expect(7, "cannot log in \\(user pump is revoked\\)", "explain -c app -t a --from p");
            command("reinstated", "user reinstate pump");
            expect(0, "may not reach", "explain -c app -t a --from p");
        }
    }

    @Test
    void anOversizedMessageShowsAfterACleanSessionHasGone() throws IOException {
        try (UserClient big = new UserClient(mqtt(), "a/b", "big", device("big"), 0, null)) {
            big.accepted()
                    .send(
                            Subscribe.of(
                                    1,
                                    "x".repeat(4_000),
                                    SubscriptionOptions.of(QoS.AT_MOST_ONCE)));
            expect(3, "its last connection ended: .*larger", "client show a/b");
        }
        assertEquals(
                List.of("DISCONNECTED big tcp"),
                rows(
                        ok("GET client-stories/a/b", "").getAsJsonObject("history"),
                        "events",
                        "kind",
                        "user",
                        "listener"));
        send("GET client-stories/a", "").assertProblem(404, "not connected");
    }

    @Test
    void twoDevicesWithOneClientIdShowInStatus() throws IOException {
        String secret = device("pump");
        List<UserClient> twins = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                twins.add(new UserClient(mqtt(), "twin", "pump", secret, 0, null));
                twins.getLast().accepted();
            }
            expect(0, "(?s)healthy.*CarillonClientIdConflict.*twin: taken over 7 times", "status");
        } finally {
            for (UserClient each : twins) {
                each.close();
            }
        }
    }

    @Test
    void statusNamesTheSubscriberForWhichAMessageWasTooLarge() throws IOException {
        Mqtt5BlockingClient small =
                Mqtt5Client.builder()
                        .identifier("small")
                        .serverAddress(mqtt())
                        .simpleAuth()
                        .username("small")
                        .password(device("small").getBytes(UTF_8))
                        .applySimpleAuth()
                        .buildBlocking();
        small.connectWith().restrictions().maximumPacketSize(200).applyRestrictions().send();
        try {
            small.subscribeWith().topicFilter("firmware/#").send();
            small.publishWith().topic("firmware/1").payload(new byte[500]).send();
            expect(
                    0,
                    "(?s)CarillonMessagesDropped.*on firmware/1, .*Maximum Packet Size of small",
                    "status");
        } finally {
            small.disconnect();
        }
    }

    @Test
    void anAclCheckTakesGroupsAndAttributes() throws IOException {
        command("is dropped", "access set --default deny --yes");
        command("added", "acl allow publish a --group two");
        String check =
                "GET acl-check?user=u&action=publish&topic=a&attributes%5Bsite%5D=north&groups=one";
        assertEquals(List.of("false"), rows(ok(check, ""), "nodes", "allowed"));
        assertEquals(List.of("true"), rows(ok(check + "&groups=two", ""), "nodes", "allowed"));
        send(check + "&attributes=x", "").assertProblem(400, "attributes[NAME]=VALUE");
    }

    private void expect(int exit, String pattern, String command) {
        await().untilAsserted(() -> ctl.expect(exit, pattern, command.split(" ")));
    }
}
