package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.carillon.api.cli.importer.Probe;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import io.carillon.testing.RawConnection;
import io.carillon.testing.UserClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the authorization of offline clients' delayed messages and wills. */
@Tag("slow")
final class OfflineAccessTest extends AccessFixture {
    @Test
    void delayedMessagesAndWillsFollowTheirAuthorsAccountsAcrossARestart() throws Exception {
        String[] settings = {
            "auth.allowAnonymous=loopback", "delayed.enabled=true", "cluster.shards=1"
        };
        start(settings);
        ok("PATCH access", "{'denyByDefault':true}");
        ok(
                "PUT acl",
                "{'rules':[{'allow':'subscribe','topics':['#']},{'allow':'publish','topics':['removed']}]}");
        ok("PUT groups/doors", "{'rules':[{'allow':'publish','topics':['%u']}]}");
        try (RawConnection watcher = resume("watcher", null)) {
            watcher.subscribe("#", QoS.AT_LEAST_ONCE);
            watcher.disconnect();
        }
        schedule("ungrouped");
        ok("PATCH users/ungrouped", "{'removeGroups':['doors']}");
        schedule("disabled");
        ok("PATCH users/disabled", "{'disabled':true}");
        schedule("denied");
        ok("PUT acl", "{'user':'denied','rules':[{'deny':'all','topics':['#']}]}");
        schedule("removed");
        ok("DELETE users/removed", "");
        schedule("kept");
        JsonObject impact = ok("DELETE users/kept?dryRun=true", "").getAsJsonObject("impact");
        assertEquals(
                List.of("delayed 2", "queue 1", "user 1"), rows(impact, "totals", "kind", "count"));

        start(settings);
        try (RawConnection watcher = resume("watcher", null)) {
            for (int i = 0; i < 2; i++) {
                assertEquals("kept", watcher.expect(Publish.class).message().topic().name());
            }
        }
    }

    /** Leaves a delayed message and a delayed will, with the user's name as their topic. */
    private void schedule(String user) throws IOException {
        String secret =
                ok("PUT users/" + user, "{'generateSecret':true,'groups':['doors']}")
                        .get("secret")
                        .getAsString();
        int seconds = user.equals("kept") ? 9 : 8;
        Will will =
                new Will(
                        Message.of(Topic.of(user), new byte[] {1}),
                        QoS.AT_LEAST_ONCE,
                        false,
                        seconds,
                        -1);
        try (Probe client = new Probe(mqtt(), connectPacket(user, secret, will))) {
            assertTrue(client.publish("$delayed/" + seconds + "/" + user, false));
        }
        // The will is pending only once the shard has seen the disconnect.
        await().until(
                        () ->
                                ok("GET clients/" + user, "")
                                        .getAsJsonObject("session")
                                        .has("awaySince"));
    }

    private RawConnection resume(String id, String secret) throws IOException {
        RawConnection connection = new RawConnection(mqtt(), MqttVersion.V5);
        assertFalse(connection.connect(connectPacket(id, secret, null)).reason().isError());
        return connection;
    }

    private static Connect connectPacket(String id, String secret, Will will) {
        return new Connect(
                MqttVersion.V5,
                id,
                false,
                0,
                will,
                secret == null ? null : id,
                secret == null ? null : secret.getBytes(UTF_8),
                ConnectProperties.expiringAfter(600));
    }

    @Test
    void onlyARevocationDropsTheWillOfADisconnectedClient() throws Exception {
        startMixed("cluster.shards=1");
        try (UserClient watcher = connect(null, null);
                UserClient ann =
                        new UserClient(mqtt(), "a", "ann", device("ann"), 0, "revoked").accepted();
                UserClient ben =
                        new UserClient(mqtt(), "b", "ben", device("ben"), 0, "disabled")
                                .accepted()) {
            assertTrue(watcher.subscribes("#"));
            ok("POST users/ann/revoke", "{}");
            ann.awaitClosed();
            ok("PATCH users/ben", "{'disabled':true}");
            ben.awaitClosed();
            assertEquals("disabled", watcher.nextTopic());
        }
    }

    @Test
    void explainAppliesTheLastTokenOfAnOfflineClient() throws Exception {
        String key = "0123456789abcdef".repeat(2);
        String[] settings = {
            "auth.jwt.secretFile=" + Files.writeString(folder.resolve("key"), key),
            "auth.jwt.subscribeClaim=read",
            "auth.jwt.algorithms=HS256",
            "auth.jwt.issuer=test"
        };
        start(settings);
        try (Probe client = new Probe(mqtt(), connectPacket("ann", token(key, "a/#"), null))) {
            assertTrue(client.subscribe("a/#"));
        }
        resume("ann", token(key, "a/1")).disconnect();
        start(settings);
        assertTrue(
                ok("GET explain?clientId=ann&topic=a/2", "")
                        .get("summary")
                        .getAsString()
                        .contains("token is for [a/1] only"));
        assertFalse(
                ok("GET explain?clientId=ann&topic=a/1", "")
                        .toString()
                        .contains("may not receive"));
    }

    private static String token(String key, String filter) throws Exception {
        SignedJWT token =
                new SignedJWT(
                        new JWSHeader(JWSAlgorithm.HS256),
                        new JWTClaimsSet.Builder()
                                .subject("ann")
                                .issuer("test")
                                .audience("mqtt")
                                .claim("exp", Instant.now().getEpochSecond() + 600)
                                .claim("read", List.of(filter))
                                .build());
        token.sign(new MACSigner(key));
        return token.serialize();
    }

    @Test
    void anOpenListenerDoesNotAuthorizeTheRetainedMessagesOfAnother() throws Exception {
        Path file = Files.writeString(folder.resolve("acl"), "pattern readwrite a\n");
        start(
                "listeners.tcp.acl.file=" + file,
                "listeners.open.type=mqtt",
                "listeners.open.bind=127.0.0.1:0");
        try (UserClient ann = connect("ann", device("ann"))) {
            assertTrue(ann.publishes("a", true));
        }
        Files.writeString(file, "pattern read a\n");
        command("read", "acl reload");
        assertTrue(
                ok("GET explain?clientId=c&topic=a", "")
                        .toString()
                        .contains("retained message is withheld"));
        allowByDefault();
        assertTrue(
                ok("PUT acl", "{'rules':[{'allow':'all','topics':['a']}]}")
                        .toString()
                        .contains("do not apply on listener tcp"));
    }

    @Test
    void dryRunsIncludeRetainedMessagesOfDollarTopics() throws Exception {
        start();
        try (UserClient ann = connect("ann", device("ann"))) {
            assertTrue(ann.publishes("$aws/shadow", true));
        }
        command(
                "Retained messages that would be withheld: 1",
                "access set --default deny --dry-run");
    }

    @Test
    void credentialsCannotClaimTheFactsOfALogin() {
        assertEquals(
                Set.of("lab"),
                Identity.absent("c", "ann", Set.of("lab", "\0gadmins", "\0lopen")).groups());
    }

    @Test
    void dryRunsShowGainsAndFilteredDeliveries() throws Exception {
        start(
                "acl.mosquittoSemantics=true",
                "acl.file=" + Files.writeString(folder.resolve("acl"), "pattern read news\n"));
        try (UserClient ann = connect("ann", device("ann"))) {
            assertTrue(ann.subscribes("#"));
            command(
                    "client +ann +\\S+ +gains receive +pay/#",
                    "acl allow subscribe pay/# --user ann --dry-run");
            command("is added", "acl allow subscribe pay/# --user ann");
            command("ann .* subscribe +#", "acl remove 1 --user ann --dry-run");
            command("user +ann .*loses connect", "user remove ann --dry-run");
            command("yes", "acl check --user ann receive pay/1");
        }
    }
}
