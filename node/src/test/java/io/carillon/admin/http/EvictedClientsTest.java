package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.RawClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists and searches of clients whose sessions are on disk. */
@Tag("slow")
final class EvictedClientsTest {
    @AutoClose private final HttpNode node;

    EvictedClientsTest(@TempDir Path data) throws Exception {
        node = new HttpNode(data, "mqtt.sessions.offlineInMemory=0", "cluster.shards=2");
    }

    @Test
    void pagesHaveEachMatchOnceAndInOrder() throws IOException {
        List<String> ids = new ArrayList<>();
        // The last two sort differently in UTF-8 and UTF-16.
        for (String prefix : List.of("a", "b\uD83D\uDE00", "b\uFF21")) {
            for (int i = 100; i < 200; i++) {
                ids.add(prefix + i);
                RawClient client = RawClient.durable(prefix + i, MqttVersion.V5);
                client.connect(node.broker().address("tcp"));
                client.subscribe("all", QoS.AT_LEAST_ONCE);
                client.subscribe("own/" + (999 - ids.size()), QoS.AT_LEAST_ONCE);
                client.disconnect();
            }
        }
        await().atMost(Duration.ofSeconds(30))
                .until(
                        () ->
                                metrics()
                                        .contains(
                                                "carillon_sessions_evicted{node=\"test\"} "
                                                        + ids.size()));

        for (String query : List.of("state=AWAY", "subscription=all", "subscription=own/*")) {
            assertEquals(ids, list(query), query);
        }
        assertEquals(ids.subList(10, 20), list("clientId=a11*"));
        assertEquals(List.of("a150"), list("clientId=a150"));
        assertEquals(List.of("a150"), list("clientId=a150&subscription=*l"));
        assertEquals(List.of(ids.getLast()), list("subscription=*/699"));
        assertEquals(ids.subList(0, 9), list("subscription=own/99*"));
        for (String query :
                List.of(
                        "clientId=a15",
                        "subscription=al",
                        "userName=x",
                        "subscription=all&state=CONNECTED")) {
            assertEquals(List.of(), list(query), query);
        }
    }

    private String metrics() throws IOException {
        int port = node.broker().httpAddress().orElseThrow().getPort();
        try (var in = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private List<String> list(String query) throws IOException {
        List<String> ids = new ArrayList<>();
        String token = "";
        do {
            HttpNode.Answer answer =
                    node.send(
                            "GET clients?pageSize=30&"
                                    + query
                                    + "&pageToken="
                                    + URLEncoder.encode(token, UTF_8),
                            "");
            assertEquals(200, answer.status(), answer.body());
            JsonObject page = answer.json();
            for (JsonElement client : page.getAsJsonArray("clients")) {
                ids.add(client.getAsJsonObject().get("clientId").getAsString());
            }
            token = page.get("nextPageToken").getAsString();
        } while (!token.isEmpty());
        return ids;
    }
}
