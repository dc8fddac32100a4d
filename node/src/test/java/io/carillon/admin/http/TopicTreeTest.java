package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TopicTreeTest {
    @TempDir Path data;

    @Test
    void pagesThroughEveryLevelAndSearches() throws Exception {
        try (HttpNode node = new HttpNode(data, "cluster.shards=4")) {
            List<String> wide = IntStream.range(0, 1_200).mapToObj("b/%04d"::formatted).toList();
            retain(node, wide.subList(0, 600), 3);
            retain(node, wide.subList(600, 1_200), 3);
            retain(node, List.of("/x", "a", "a/", "a//ü", "a/😀", "a b", "b", "b!", "c/Heat"), 3);
            for (int size : new int[] {1, 2, 100}) {
                assertEquals(
                        List.of("…", "a…", "a b", "b…", "b!", "c…"),
                        browse(node, "pageSize=" + size));
                assertEquals(List.of("a/…", "a/😀"), browse(node, "prefix=a/&pageSize=" + size));
            }
            assertEquals(wide, browse(node, "prefix=b/&pageSize=700"));
            assertEquals(List.of("/x"), browse(node, "prefix=/"));
            assertEquals(List.of("c/Heat"), browse(node, "search=hEAT"));
            assertEquals(wide.subList(1_190, 1_200), browse(node, "search=b/119&pageSize=3"));
            assertEquals(List.of("a/", "a/😀"), browse(node, "search=a/%2B"));
            node.send("GET topics?prefix=a", "").assertProblem(400, "followed by a slash");
            node.send("GET topics?prefix=a/&pageToken=b", "").assertProblem(400, "page_token");
        }
    }

    @Test
    @Tag("slow")
    void aPageThatExhaustsItsReadsIsContinued() throws Exception {
        try (HttpNode node = new HttpNode(data, "cluster.shards=1")) {
            List<String> large = IntStream.range(0, 70).mapToObj("t%02d"::formatted).toList();
            for (String topic : large) {
                retain(node, List.of(topic), 270_000);
            }
            assertFalse(
                    node.send("GET topics?payloads=true", "")
                            .json()
                            .get("nextPageToken")
                            .getAsString()
                            .isEmpty());
            assertEquals(large, browse(node, "payloads=true"));
            assertEquals(List.of("t69"), browse(node, "payloads=true&search=69"));
        }
    }

    private static void retain(HttpNode node, List<String> topics, int bytes) throws IOException {
        String payload = "eHh4".repeat(bytes / 3);
        var messages =
                topics.stream()
                        .map(t -> Map.of("topic", t, "retain", true, "payload", payload))
                        .toList();
        String body = new Gson().toJson(Map.of("messages", messages));
        assertEquals(
                0,
                node.send("POST MessageService/PublishBatch", body)
                        .json()
                        .get("failed")
                        .getAsInt());
    }

    /** The entries of all pages; an ellipsis marks those with children. */
    private static List<String> browse(HttpNode node, String query) throws IOException {
        List<String> topics = new ArrayList<>();
        String token = "";
        do {
            JsonObject page = node.send("GET topics?" + query + "&pageToken=" + token, "").json();
            for (JsonElement each : page.getAsJsonArray("topics")) {
                JsonObject entry = each.getAsJsonObject();
                topics.add(
                        entry.get("topic").getAsString()
                                + (entry.get("hasChildren").getAsBoolean() ? "…" : ""));
            }
            token =
                    URLEncoder.encode(
                                    page.get("nextPageToken").getAsString(), StandardCharsets.UTF_8)
                            .replace("+", "%20");
        } while (!token.isEmpty());
        return topics;
    }
}
