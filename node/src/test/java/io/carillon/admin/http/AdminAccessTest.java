package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.access.TokenFile;
import io.carillon.api.v1.SubscribeEvent;
import io.carillon.api.v1.SubscribeRequest;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.Carillonctl;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Revocation of admin credentials, and what the audit log records. */
@Isolated("reads the audit log of the whole JVM")
@Timeout(120)
final class AdminAccessTest {
    private static final String BOSS = "Authorization: Bearer boss";
    private static final String ANA = "Authorization: Bearer ana";

    private final Path data;
    @AutoClose private final HttpNode node;
    @AutoClose private final AuditLines audit = new AuditLines();

    AdminAccessTest(@TempDir Path data) throws Exception {
        this.data = data;
        node =
                new HttpNode(
                        data,
                        "admin.tokens=" + grantAna("admin"),
                        "auth.passwords.file=" + Files.createFile(data.resolve("users")),
                        "admin.users=ben=admin",
                        "admin.trustedProxies=127.0.0.1");
    }

    private Path grantAna(@Nullable String role) throws IOException {
        return Files.writeString(
                data.resolve("tokens"),
                "boss admin "
                        + TokenFile.sha256("boss")
                        + (role == null ? "" : "\nana " + role + " " + TokenFile.sha256("ana")));
    }

    private Iterator<String> events(Socket socket, String route, String login) throws IOException {
        socket.getOutputStream().write(node.head(route, List.of(login)).getBytes(UTF_8));
        Iterator<String> events =
                reader(socket).lines().filter(line -> line.startsWith("data: ")).iterator();
        events.next();
        return events;
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "GET subscribe/a, , UNAUTHENTICATED",
        "GET subscribe/a, operate, PERMISSION_DENIED",
        "GET trace?clientId=a, read, PERMISSION_DENIED",
        "POST DiagnosisService/Top, , UNAUTHENTICATED"
    })
    void aStreamClosesWhenItsTokenOrRoleEnds(String route, @Nullable String role, String code)
            throws IOException {
        try (Socket socket = node.open()) {
            Iterator<String> events = events(socket, route, ANA);
            grantAna(role);
            List<String> rest = new ArrayList<>();
            events.forEachRemaining(rest::add);
            assertTrue(rest.getLast().contains(code), rest::toString);
            audit.expect(".*ana.*" + code + ".*");
        }
    }

    @Test
    void aGrpcStreamGetsNothingPublishedAfterRevocationWhileOthersContinue() throws IOException {
        try (AdminCalls ana = new AdminCalls(node.broker().adminAddress().orElseThrow(), "ana");
                Socket socket = node.open()) {
            Iterator<SubscribeEvent> revoked =
                    ana.messages().subscribe(SubscribeRequest.newBuilder().setFilter("#").build());
            revoked.next();
            Iterator<String> kept = events(socket, "GET subscribe/a", BOSS);
            grantAna(null);
            node.send("POST publish/a", "hi", BOSS);
            assertEquals(
                    Status.Code.UNAUTHENTICATED,
                    assertThrows(StatusRuntimeException.class, revoked::next)
                            .getStatus()
                            .getCode());
            assertTrue(kept.next().contains("aGk="));
            await().until(
                            () ->
                                    !node.send("POST publish/b", "", BOSS)
                                            .json()
                                            .get("matched")
                                            .getAsBoolean());
        }
    }

    @Test
    void aStreamClosesWhenItsUserIsRemoved() throws IOException {
        node.send(
                "POST UserService/AddUser",
                "{\"name\": \"ben\", \"password\": \"" + base64("long secret") + "\"}",
                BOSS);
        try (Socket socket = node.open()) {
            Iterator<String> events =
                    events(
                            socket,
                            "GET subscribe/a",
                            "Authorization: Basic " + base64("ben:long secret"));
            node.send("DELETE users/ben", "", BOSS);
            node.send("POST publish/a", "hi", BOSS);
            assertTrue(events.next().contains("the user was removed"));
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void aBodyThatArrivesAfterRevocationIsRefused() throws IOException {
        try (Socket socket = node.open()) {
            socket.getOutputStream()
                    .write(
                            node.head(
                                            "POST publish/a",
                                            List.of(
                                                    ANA,
                                                    "Content-Length: 1",
                                                    "Expect: 100-continue"))
                                    .getBytes(UTF_8));
            Iterator<String> statuses =
                    reader(socket).lines().filter(line -> line.startsWith("HTTP/")).iterator();
            assertEquals("HTTP/1.1 100 Continue", statuses.next());
            grantAna(null);
            socket.getOutputStream().write('x');
            assertEquals("HTTP/1.1 401 Unauthorized", statuses.next());
        }
    }

    @Test
    void eachRefusalIsLoggedOnceWithTheClientAddress() throws IOException {
        String forwarded = "X-Forwarded-For: 192.0.2.1, 192.0.2.7";
        String from = ".*from=\"192.0.2.7 via 127.0.0.1:.*";
        grantAna("read");
        node.send("GET bans", "", forwarded);
        audit.expect("ListBans is refused" + from + "UNAUTHENTICATED.*");
        node.send("POST publish/a", "", ANA, forwarded);
        audit.expect("Publish .*ana" + from + "PERMISSION_DENIED.*");
        node.send("POST publish/a", "", BOSS, forwarded, "Origin: null");
        audit.expect("POST /api/v1/publish/a is refused: 403" + from);
        node.send("POST publish", "confidential", BOSS, forwarded);
        audit.expect("(?!.*confidential)POST /api/v1/publish is refused: 400.*boss" + from);
        node.send("POST publish", "{\"messages\": [{\"topic\": \"a\"}]}", BOSS, forwarded);
        audit.expect("PublishBatch .messages=1, topics=.'a'" + from + "OK.*");
    }

    @Test
    void aSuccessfulLoginLogsNoRefusal() throws IOException {
        String probe = "Carillon-Login-Probe: 1";
        new Carillonctl("127.0.0.1:" + node.broker().adminAddress().orElseThrow().getPort(), data)
                .expect("ready", "node", "list");
        assertEquals(401, node.send("POST UserService/GetCaller", "", probe).status());
        audit.expect();

        node.send("POST UserService/GetCaller", "", probe, "Authorization: Bearer wrong");
        node.send("POST publish/a", "", probe);
        audit.expect("GetCaller is refused.*", "Publish is refused.*");
    }
}
