package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.UserClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A node whose users and rules are managed through REST and carillonctl. */
abstract class AccessFixture {
    @TempDir Path folder;
    HttpNode node;
    Carillonctl ctl;

    void start(String... settings) throws Exception {
        stop();
        node = new HttpNode(folder.resolve("data"), settings);
        ctl =
                new Carillonctl(
                        "127.0.0.1:" + node.broker().adminAddress().orElseThrow().getPort(),
                        folder);
    }

    /** Starts a node that accepts anonymous clients beside its users. */
    void startMixed(String... settings) throws Exception {
        start(
                Stream.concat(Stream.of("auth.allowAnonymous=loopback"), Stream.of(settings))
                        .toArray(String[]::new));
    }

    void allowByDefault() throws IOException {
        ok("PATCH access", "{'allowByDefault':true}");
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    /** The body is JSON with single quotes. */
    HttpNode.Answer send(String line, String body) throws IOException {
        return node.send(line, body.replace('\'', '"'));
    }

    JsonObject ok(String line, String body) throws IOException {
        HttpNode.Answer answer = send(line, body);
        assertEquals(200, answer.status(), answer.body());
        return answer.json();
    }

    void command(String pattern, String line) {
        ctl.expect(pattern, line.split(" "));
    }

    /** Writes a manifest, and returns the command that applies it. */
    String applying(String manifest) throws IOException {
        return "apply -f " + Files.writeString(folder.resolve("manifest.yaml"), manifest);
    }

    void fails(int exit, String pattern, String line) {
        ctl.expect(exit, pattern, line.split(" "));
    }

    /** Returns the new user's secret. */
    String device(String name) throws IOException {
        return ok("PUT users/" + name, "{'generateSecret':true}").get("secret").getAsString();
    }

    InetSocketAddress mqtt() {
        return node.broker().address("tcp");
    }

    ReasonCode login(String user, String password) throws IOException {
        return UserClient.login(mqtt(), user, password);
    }

    UserClient connect(String user, String password) throws IOException {
        return UserClient.connected(mqtt(), user, password);
    }

    /** The given fields of each element, separated by spaces. */
    static List<String> rows(JsonObject parent, String array, String... fields) {
        return parent.getAsJsonArray(array).asList().stream()
                .map(
                        row ->
                                Stream.of(fields)
                                        .map(
                                                field ->
                                                        row.getAsJsonObject()
                                                                .get(field)
                                                                .getAsString())
                                        .collect(Collectors.joining(" ")))
                .toList();
    }
}
