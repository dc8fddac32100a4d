package io.carillon.admin.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A publish-only token has the limits of an MQTT client; an admin token is exempt. */
final class PublishLimitsTest {
    @TempDir static Path folder;
    private static HttpNode node;

    @BeforeAll
    static void start() throws Exception {
        node =
                new HttpNode(
                        folder,
                        "cluster.shards=2",
                        "mqtt.maxQos=1",
                        "mqtt.retained.enabled=false",
                        "mqtt.maxTopicBytes=64",
                        "mqtt.maxTopicLevels=8",
                        "mqtt.maxUserProperties=1",
                        "mqtt.publishRate.messages=2",
                        "mqtt.publishRate.bytes=1KiB");
        assertEquals(200, node.send("PUT users/shop", "{}").status());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String token(String name) throws IOException {
        String request =
                "{\"name\": \"%s\", \"role\": \"publish\", \"user\": \"shop\"}".formatted(name);
        return "Authorization: Bearer "
                + node.send("POST tokens", request).json().get("secret").getAsString();
    }

    static Stream<Arguments> limits() {
        return Stream.of(
                arguments("mqtt.maxQos", "a?qos=1", "a?qos=2"),
                arguments("mqtt.retained.enabled", "a", "a?retain"),
                arguments("mqtt.maxTopicBytes", "a".repeat(64), "a".repeat(65)),
                arguments("mqtt.maxTopicLevels", "a/".repeat(7) + "a", "a/".repeat(8) + "a"),
                arguments(
                        "mqtt.maxUserProperties",
                        "a?property=a%3D1",
                        "a?property=a%3D1&property=b%3D2"));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void onlyAnAdminExceedsALimit(String key, String within, String beyond) throws IOException {
        String token = token(key);
        assertEquals(200, node.send("POST publish/" + beyond, "x").status());
        assertEquals(200, node.send("POST publish/" + within, "x", token).status());
        node.send("POST publish/" + beyond, "x", token).assertProblem(400, key);
    }

    @Test
    void eachTokenHasAByteRate() throws IOException {
        String token = token("bytes");
        assertEquals(200, node.send("POST publish/a", "x".repeat(100_000), token).status());
        node.send("POST publish/a", "x", token).assertProblem(429, "mqtt.publishRate");
        assertEquals(200, node.send("POST publish/a", "x", token("other")).status());
    }

    @Test
    void eachMessageOfABatchCountsTowardTheRate() throws IOException {
        String token = token("batch");
        String batch = "{\"messages\": " + Collections.nCopies(100, "{\"topic\": \"a\"}") + "}";
        assertEquals(200, node.send("POST publish", batch).status());

        List<String> codes =
                AccessFixture.rows(
                        node.send("POST publish", batch, token).json(), "results", "code");
        assertEquals(List.of("OK", "RESOURCE_EXHAUSTED"), codes.stream().distinct().toList());
        await().until(() -> node.send("POST publish/a", "x", token).status() == 200);
    }
}
