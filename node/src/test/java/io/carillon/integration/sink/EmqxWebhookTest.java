package io.carillon.integration.sink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.carillon.api.cli.importer.emqx.ImportedRules;
import io.carillon.api.v1.ImportResult.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a webhook receives from imported rules, in both layouts of EMQX's configuration. */
final class EmqxWebhookTest {
    @TempDir Path folder;

    private static JsonObject json(WebService.Post post) {
        return JsonParser.parseString(post.body()).getAsJsonObject();
    }

    @Test
    void selectAllPostsEmqxsEnvelope() throws Exception {
        try (WebService service = new WebService();
                ImportedRules node =
                        new ImportedRules(
                                folder,
                                """
                        connectors.http.c { url = "%s/", headers { Authorization = "Bearer s3", X_Site = a, connection = keep-alive } }
                        actions.http.a { connector = c, parameters { path = "/${event}?q=${qos}", headers { X_Site = "b-${clientid}" } } }
                        rule_engine.rules.All_1 { sql = "SELECT * FROM \\"in/#\\"", actions = ["webhook:a"] }
                        """
                                        .formatted(service.url()))) {
            node.publish("in/1", "{'a':1}");
            node.publish("in/2", new byte[] {'a', (byte) 0xFF});
            WebService.Post post = service.taken(2).getFirst();
            assertEquals("POST /in/message.publish?q=1", post.method() + " " + post.target());
            assertEquals(
                    List.of("Bearer s3", "b-dev-1", "application/json"),
                    Stream.of("Authorization", "X_Site", "Content-Type")
                            .map(post::header)
                            .toList());
            JsonObject body = json(post);
            assertTrue(body.remove("id").getAsString().matches("[0-9A-F]{32}"));
            assertTrue(body.get("timestamp").getAsLong() > 1_700_000_000_000L);
            assertEquals(body.remove("timestamp"), body.remove("publish_received_at"));
            assertEquals(
                    JsonParser.parseString(
                            """
                            {"event": "message.publish", "clientid": "dev-1", "username": "undefined", "topic": "in/1", "payload": "{\\"a\\":1}", "qos": 1,
                             "flags": {"dup": false, "retain": false}, "pub_props": {"User-Property": {}}, "client_attrs": {},
                             "peerhost": "undefined", "peername": "undefined", "node": "emqx@127.0.0.1", "metadata": {"rule_id": "All_1"}}"""),
                    body);
            assertEquals("a\uFFFD", json(service.taken(2).getLast()).get("payload").getAsString());
            assertTrue(node.reasons(Outcome.CHANGED).contains("peerhost, peername"));
        }
    }

    @Test
    void connectsAndDisconnectsArriveInOrder() throws Exception {
        try (WebService service = new WebService();
                ImportedRules node =
                        new ImportedRules(
                                folder,
                                """
                        bridges.webhook.w { url = "%s", method = put, headers.authorization = "Basic YTpi" }
                        rule_engine.rules.r {
                          sql = "SELECT * FROM \\"$events/client_connected\\", \\"$events/client/disconnected\\", \\"$events/session_subscribed\\" WHERE clientid = 'pump'"
                          actions = ["webhook:w"]
                        }
                        """
                                        .formatted(service.url()))) {
            node.connect("pump").close();
            List<WebService.Post> posts = service.taken(2);
            assertEquals(
                    "PUT Basic YTpi",
                    posts.getFirst().method() + " " + posts.getFirst().header("Authorization"));
            JsonObject connected = json(posts.getFirst());
            JsonObject disconnected = json(posts.getLast());
            assertEquals("client.connected", connected.get("event").getAsString());
            assertEquals(connected.get("timestamp"), connected.get("connected_at"));
            assertTrue(connected.get("peername").getAsString().startsWith("127.0.0.1:"));
            assertFalse(connected.has("reason"));
            assertEquals("client.disconnected", disconnected.get("event").getAsString());
            assertEquals("tcp_closed", disconnected.get("reason").getAsString());
            assertTrue(
                    node.reasons(Outcome.LEFT_OUT).contains("session_subscribed is not published"));
        }
    }

    @Test
    void aComparisonThatCouldNameAMemberIsComputed() throws Exception {
        try (WebService service = new WebService();
                ImportedRules node =
                        new ImportedRules(
                                folder,
                                """
                        bridges.webhook.w { url = "%s", body = "{\\"f\\": ${f}}" }
                        rule_engine.rules.r { sql = "SELECT is_null_var(payload.c) AS f FROM \\"in/#\\"", actions = ["webhook:w"] }
                        """
                                        .formatted(service.url()))) {
            node.publish("in/1", "{'c':5}");
            assertEquals("{\"f\": false}", service.taken(1).getFirst().body());
        }
    }

    @Test
    void aBridgeWithALocalTopicNeedsNoRule() throws Exception {
        try (WebService service = new WebService();
                ImportedRules node =
                        new ImportedRules(
                                folder,
                                "bridges.webhook.w { url = \"%s?v=${payload.v}\", method = get, local_topic = \"in/#\" }"
                                        .formatted(service.url()))) {
            node.publish("in/1", "{'v':'a b'}");
            WebService.Post post = service.taken(1).getFirst();
            assertEquals(
                    "GET /in?v=a%20b ", post.method() + " " + post.target() + " " + post.body());
        }
    }
}
