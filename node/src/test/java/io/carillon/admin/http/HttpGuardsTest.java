package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.admin.http.HttpNode.Answer;
import io.carillon.api.access.TokenFile;
import io.carillon.config.ConfigException;
import io.carillon.config.ConfigReader;
import io.carillon.e2e.broker.Pki;
import io.carillon.node.deployment.StartException;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.TlsManagers;
import io.carillon.testing.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Authentication and request limits of the HTTP API. */
@Tag("slow")
final class HttpGuardsTest {
    private static final String CALLER = "POST UserService/GetCaller";

    @TempDir Path data;

    private String tokens() throws IOException {
        return "admin.tokens="
                + Files.writeString(
                        data.resolve("tokens"), "grafana read " + TokenFile.sha256("t1"));
    }

    @Test
    void theNodesOwnUserNeedsNoTokenUnlessItSpeaksForOthers() throws Exception {
        try (HttpNode node = new HttpNode(data)) {
            assertEquals("admin", node.send(CALLER, "").json().get("role").getAsString());
            assertEquals(
                    200,
                    node.send(CALLER, "", "Host: localhost:1", "Origin: http://localhost:1")
                            .status());
            node.send(CALLER, "", "X-Forwarded-For: 192.0.2.1").assertProblem(401, "admin.tokens");
            node.send(CALLER, "", "Authorization: Bearer wrong")
                    .assertProblem(401, "unknown or revoked token");
            // DNS rebinding: a site whose name now resolves to 127.0.0.1.
            node.send(
                            CALLER,
                            "",
                            "Host: localhost.example.org",
                            "Origin: http://localhost.example.org",
                            "Sec-Fetch-Site: same-origin")
                    .assertProblem(401, "no token");
        }
    }

    @Test
    @Tag("programs")
    void anotherUserOfThisHostNeedsTheToken() throws Exception {
        try (HttpNode node = new HttpNode(data)) {
            String request = node.head(CALLER, List.of("Connection: close"));
            String script =
                    "exec 3<>/dev/tcp/127.0.0.1/%d; cat >&3; cat <&3"
                            .formatted(node.url().getPort());
            String answer =
                    Commands.run(
                            request,
                            List.of(
                                    "setpriv",
                                    "--reuid=nobody",
                                    "--regid=nogroup",
                                    "--clear-groups",
                                    "bash",
                                    "-c",
                                    script));
            assertTrue(answer.startsWith("HTTP/1.1 401") && answer.contains("admin.token"), answer);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://example.org",
                "Origin: null",
                "Origin: http://127.0.0.1:1",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site"
            })
    void aPageOfAnotherOriginIsRefused(String header) throws Exception {
        try (HttpNode node = new HttpNode(data)) {
            Answer answer = node.send("POST publish/a?retain", "x", header);
            answer.assertProblem(403, "another origin");
            assertFalse(answer.head().contains("access-control"));
            assertEquals(404, node.send("GET retained/a", "").status());
        }
    }

    @Test
    void withLogInsEverybodyNeedsOneAndHasItsRole() throws Exception {
        try (HttpNode node = new HttpNode(data, tokens())) {
            node.send(CALLER, "").assertProblem(401, "on this host, use the token in");
            String reader = "Authorization: Bearer t1";
            assertEquals(200, node.send("GET retained", "", reader).status());
            node.send("GET retained?payloads", "", reader).assertProblem(403, "needs admin");
            node.send("POST publish/a", "x", reader)
                    .assertProblem(403, "grafana has the role read");
            String local =
                    "Authorization: Bearer "
                            + Files.readString(data.resolve("admin.token")).strip();
            assertEquals(200, node.send("POST publish/a", "x", local).status());
        }
    }

    @Test
    void aUserHasItsRoleAndGuessingIsHeldOff() throws Exception {

        try (HttpNode node =
                new HttpNode(data, "admin.users=ana=operate", "auth.passwords.failuresMax=2")) {

            String local =
                    "Authorization: Bearer "
                            + Files.readString(data.resolve("admin.token")).strip();
            for (String user : List.of("ana", "device")) {
                assertEquals(
                        200,
                        node.send(
                                        "POST UserService/AddUser",
                                        "{\"name\": \"%s\", \"password\": \"%s\"}"
                                                .formatted(user, base64("pass:wörd 1")),
                                        local)
                                .status());
            }
            assertEquals(
                    "operate",
                    node.send(CALLER, "", basic("ana:pass:wörd 1"))
                            .json()
                            .get("role")
                            .getAsString());
            for (String wrong :
                    List.of(
                            basic("device:pass:wörd 1"),
                            basic("ana"),
                            "Authorization: Basic !",
                            basic("ana:1"),
                            basic("ana:2"))) {
                node.send(CALLER, "", wrong).assertProblem(401, "user name or password is wrong");
            }
            node.send(CALLER, "", basic("ana:3")).assertProblem(429, "too many failed logins");
            assertEquals(200, node.send("DELETE users/ana", "", local).status());
            assertNotEquals(200, node.send(CALLER, "", basic("ana:pass:wörd 1")).status());
        }
    }

    private static String basic(String text) {
        return "Authorization: Basic " + base64(text);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void anUnauthenticatedRequestIsRefusedBeforeItsBody() throws Exception {
        try (HttpNode node = new HttpNode(data, tokens())) {
            node.sendRaw(
                            node.head(
                                    "POST publish/a",
                                    List.of("Content-Length: 1000000", "Expect: 100-continue")))
                    .assertProblem(401, "no token");
        }
    }

    @Test
    void bodiesAndHeadsAreLimited() throws Exception {
        try (HttpNode node = new HttpNode(data, "mqtt.maxPacketSize=64KiB")) {
            String large = "x".repeat(300_000);
            node.send("POST publish/a", large).assertProblem(413, "mqtt.maxPacketSize");
            String chunked =
                    node.head(
                            "POST publish/a",
                            List.of("Transfer-Encoding: chunked", "Connection: close"));
            node.sendRaw(
                            chunked
                                    + Integer.toHexString(large.length())
                                    + "\r\n"
                                    + large
                                    + "\r\n0\r\n\r\n")
                    .assertProblem(413, "send less");
            String users = "name,description\n" + ("ann," + "x".repeat(1_000) + "\n").repeat(300);
            assertEquals(200, node.send("POST users-import?dryRun=true", users).status());
            List<String> huge = List.of("Content-Length: 30000000", "Expect: 100-continue");
            node.sendRaw(node.head("POST users-import", huge)).assertProblem(413, "split the file");
            node.sendRaw(chunked + "zz\r\n").assertProblem(400, "invalid chunked encoding");
            node.sendRaw("hello\r\n\r\n").assertProblem(400, "not a valid HTTP/1.1 request");
        }
    }

    @Test
    void aChunkedBodyTakesOnlyTheMemoryOfItsChunks() throws Exception {
        List<Socket> open = new ArrayList<>();
        try (HttpNode node = new HttpNode(data)) {
            List<String> headers =
                    List.of(
                            "Transfer-Encoding: chunked",
                            "Expect: 100-continue",
                            "Connection: close");
            for (int i = 0; i < 20; i++) {
                Socket socket = node.open();
                open.add(socket);
                socket.getOutputStream()
                        .write(node.head("POST publish/a", headers).getBytes(UTF_8));
                assertEquals(
                        "HTTP/1.1 100", new String(socket.getInputStream().readNBytes(12), UTF_8));
            }
            for (Socket socket : open) {
                socket.getOutputStream().write("1\r\nx\r\n0\r\n\r\n".getBytes(UTF_8));
                String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
                assertTrue(response.contains("HTTP/1.1 200"), response);
            }
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void requestsAreLimitedByTheSecond() throws Exception {
        try (HttpNode node = new HttpNode(data, "admin.http.requestRate=1")) {
            Answer refused =
                    await().pollInterval(Duration.ofMillis(1))
                            .until(() -> node.send(CALLER, ""), answer -> answer.status() != 200);
            refused.assertProblem(429, "admin.http.requestRate");
            assertTrue(refused.head().contains("retry-after: 1"));
            await().until(() -> node.send(CALLER, "").status() == 200);
        }
    }

    @Test
    void onlyFailedPublishesAreLimitedByAddress() throws Exception {
        try (HttpNode node = new HttpNode(data, "admin.http.requestRate=1")) {
            String batch = "{\"messages\": [{\"topic\": \"a\"}]}";
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> node.send(CALLER, "").status() == 429);
            for (int i = 0; i < 5; i++) {
                assertEquals(200, node.send("POST publish/a", "x").status());
                assertEquals(200, node.send("POST publish", batch).status());
                assertEquals(200, node.send("POST MessageService/PublishBatch", batch).status());
            }
            await().pollInterval(Duration.ofMillis(1))
                    .until(
                            () -> node.send("POST publish/a", "x", "Authorization: Bearer wrong"),
                            answer -> answer.status() != 401)
                    .assertProblem(429, "too many failed publishes");
            await().until(() -> node.send("POST publish/a", "x").status() == 200);
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> node.send("POST publish/a?qos=3", "x").status() == 429);
        }
    }

    @Test
    void itHasTheCertificatesOfGrpc() throws Exception {
        Pki pki = new Pki(data, List.of("127.0.0.1"));
        SSLContext trusting = SSLContext.getInstance("TLS");
        trusting.init(null, TlsManagers.trust(CertificateFile.read(pki.authorityFile())), null);
        try (HttpNode node =
                        new HttpNode(
                                data,
                                tokens(),
                                "admin.tls.certificate=" + pki.certificateFile(),
                                "admin.tls.privateKey=" + pki.privateKeyFile());
                HttpClient https = HttpClient.newBuilder().sslContext(trusting).build()) {
            assertEquals("https", node.url().getScheme());
            HttpRequest request =
                    HttpRequest.newBuilder(node.url().resolve("/api/v1/cluster"))
                            .header("Authorization", "Bearer t1")
                            .build();
            assertEquals(200, https.send(request, BodyHandlers.ofString()).statusCode());
        }
    }

    /** Nodes that shared a host before the console existed can still do so. */
    @Test
    void onlyAPortThatWasChosenHasToBeFree() throws Exception {
        InetAddress host = InetAddress.getByName("127.199.0.28");
        try (ServerSocket taken = new ServerSocket(8480, 1, host)) {
            try (HttpNode node = new HttpNode(data, "admin.bind=127.199.0.28:9883")) {
                assertEquals(host.getHostAddress(), node.url().getHost());
                assertNotEquals(taken.getLocalPort(), node.url().getPort());
                assertEquals(200, node.send("GET /", "").status());
            }
            String refusal =
                    assertThrows(
                                    StartException.class,
                                    () -> new HttpNode(data, "admin.http.bind=127.199.0.28:8480"))
                            .getMessage();
            assertTrue(refusal.contains("admin.http.bind 127.199.0.28:8480"), refusal);
        }
        try (HttpNode node = new HttpNode(data, "admin.http.enabled=false")) {
            assertEquals(Optional.empty(), node.broker().consoleUrl());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "admin.http.bind=0.0.0.0:8480, without TLS",
        "admin.http.bind=0.0.0.0:8480, no remote caller could authenticate"
    })
    void nothingIsOpenByAccident(String setting, String cause) {
        String refusal =
                assertThrows(
                                ConfigException.class,
                                () ->
                                        new ConfigReader(Map.of(), "test")
                                                .read(Optional.empty(), List.of(setting)))
                        .getMessage();
        assertTrue(refusal.contains(cause), refusal);
    }
}
