package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.UserClient;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that queries an HTTP auth service written for another broker. */
final class HttpSourceTest extends AccessFixture {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<String> service = _ -> "204 ";
    private HttpServer server;

    /** The service maps "URI BODY" to "STATUS BODY". */
    private void startWith(String... keys) throws Exception {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    String request =
                            exchange.getRequestURI()
                                    + " "
                                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    requests.add(request);
                    String[] response = service.apply(request).replace('\'', '"').split(" ", 2);
                    exchange.sendResponseHeaders(
                            Integer.parseInt(response[0]),
                            response[1].isEmpty() ? -1 : response[1].length());
                    exchange.getResponseBody().write(response[1].getBytes(UTF_8));
                    exchange.close();
                });
        server.start();
        start(
                Stream.concat(Stream.of("timeout=1m"), Stream.of(keys))
                        .map(
                                key ->
                                        (key.matches("(auth|mqtt|delayed)\\..*")
                                                        ? ""
                                                        : "authSources.old.")
                                                + key.replace(
                                                        "URL",
                                                        "http://127.0.0.1:"
                                                                + server.getAddress().getPort()))
                        .toArray(String[]::new));
    }

    @AfterEach
    void stopService() {
        server.stop(0);
    }

    /** Follows the recipe in migration.md. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMovedDeviceLeavesItsOldServiceOnlyWithOwnClientsOnly(boolean ownClientsOnly)
            throws Exception {
        startWith(
                "grantTopics=true",
                "ownClientsOnly=" + ownClientsOnly,
                "http.login.url=URL/login/${username}",
                "http.acl.url=URL/acl/${username}/${topic}");
        service =
                request ->
                        request.matches("/login/pump-8 .*|/acl/pump-8/old .*")
                                ? "200 {'result':'allow'}"
                                : "200 {'result':'deny'}";
        command("", "access set --default deny");
        command("", "acl allow all devices/%u/# --group devices");
        ok("PUT users/pump-7", "{'password':'its own password','groups':['devices']}");

        try (UserClient moved = connect("pump-7", "its own password");
                UserClient waiting = connect("pump-8", "pw")) {
            assertEquals(ownClientsOnly, moved.publishes("devices/pump-7/up"));
            assertFalse(moved.publishes("old"));
            assertEquals(
                    ownClientsOnly, requests.stream().noneMatch(each -> each.contains("pump-7")));
            assertTrue(waiting.publishes("old"));
            assertFalse(waiting.publishes("devices/pump-8/up"));
        }

        service = _ -> "200 {'result':'allow'}";
        command("", "user remove pump-7 --yes");
        try (UserClient back = connect("pump-7", "old password")) {
            assertTrue(back.publishes("old"));
        }
    }

    @Test
    void aServiceCannotClaimANetwork() throws Exception {
        startWith(
                "auth.networks=plant=10.2.0.0/16",
                "auth.http.url=URL/webhook",
                "http.login.url=URL/login");
        service = _ -> "200 {'result':'allow','groups':['plant','lab']}";
        command("", "access set --default deny");
        command("", "acl allow all plc/# --group plant");
        command("", "acl allow all lab/# --group lab");
        try (UserClient ann = connect("ann", "pw")) {
            assertTrue(ann.publishes("lab/1"));
            assertFalse(ann.publishes("plc/1"));
        }
    }

    @Test
    void anEmqxServiceGrantsTopicsBelowStoredDenyRules() throws Exception {
        startWith(
                "grantTopics=true",
                "http.login.url=URL/login/${username}",
                "http.login.body={\"p\":\"${password}\"}",
                "http.login.headers=X-User=${username}");
        assertFalse(login("a&b/c ?", "\",\"x\":\"\\").isError());
        assertEquals(
                List.of("/login/a%26b%2Fc%20%3F {\"p\":\"\\\",\\\"x\\\":\\\"\\\\\"}"), requests);
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("..", "pw"));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("ann ", "pw"));
        ok("PATCH access", "{'denyByDefault':true}");
        ok(
                "PUT acl",
                "{'rules':[{'deny':'publish','topics':['secret']},{'allow':'all','topics':['t/${attr.tenant}/#']}]}");
        service =
                request ->
                        request.contains("root")
                                ? "200 {'result':'allow','is_superuser':true}"
                                : "200 {'result':'allow','client_attrs':{'tenant':'acme'},'acl':[{'permission':'deny','action':'all','topic':'a/x'},{'permission':'allow','action':'all','topic':'a/#'}]}";
        try (UserClient root = connect("root", "pw");
                UserClient ann = connect("ann", "pw")) {
            assertFalse(root.publishes("secret"));
            assertTrue(ann.publishes("t/acme/1"));
            assertFalse(ann.publishes("t/other/1") || ann.publishes("a/x"));
            assertTrue(root.publishes("a/retained", true) && ann.subscribes("a/#"));
            assertEquals("a/retained", ann.nextTopic());
            assertTrue(root.publishes("a/x") && root.publishes("a/y"));
            assertEquals("a/y", ann.nextTopic());
            command("updated|added", "user add ann --no-password --attribute tenant=other");
            await().until(() -> ann.publishes("t/other/1"));
            assertFalse(ann.publishes("t/acme/1"));
            command("tenant: other", "export");
            command("tenant=other", "user show ann");
            command("tenant=other", "acl check -u ann publish t/other/1");
            command("yes", "acl check -u eve --attribute tenant=x publish t/x/1");
        }
        service = _ -> "200 {'result':'allow','expire_at':1}";
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("late", "pw"));
        service = _ -> "200 <html>";
        assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("bob", "pw"));
        ctl.expect(1, "not a JSON object", "auth-source", "test");
        service = _ -> "204 ";
        assertFalse(login("bob", "pw").isError());
    }

    @Test
    void guessesAreRateLimitedIfNoMethodHasAnOpinion() throws Exception {
        startWith(
                "auth.order=old",
                "auth.passwords.failuresMax=1",
                "http.login.url=URL/?u=${username}&p=${password}");
        service = _ -> "401 ";
        String secret = device("stored");
        assertFalse(login("stored", secret).isError());
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("ann", "first"));
        assertEquals(ReasonCode.CONNECTION_RATE_EXCEEDED, login("ann", "second"));
    }

    @Test
    void aMissingValueDoesNotSelectAnotherResource() throws Exception {
        startWith(
                "http.login.url=URL/users/${username}",
                "http.acl.url=URL/${attr.tenant}/acl/${topic}/");
        assertTrue(login(null, null).isError());
        try (UserClient ann = connect("ann", "pw")) {
            assertFalse(ann.publishes("a"));
        }
        assertEquals(List.of("/users/ann "), requests);
        service = _ -> "200 {'result':'allow','client_attrs':{'tenant':'acme'}}";
        try (UserClient bob = connect("bob", "pw")) {
            assertTrue(bob.publishes("/a//b/"));
        }
    }

    @Test
    void aLoginWithoutUserNameKeepsItsDelayedMessages() throws Exception {
        startWith("delayed.enabled=true", "http.login.url=URL/${clientid}");
        ok("PATCH access", "{'denyAnonymous':true}");
        try (UserClient device = connect("unverified", "pw")) {
            assertTrue(device.subscribes("a") && device.publishes("$delayed/1/a"));
            assertEquals("a", device.nextTopic());
        }
    }

    @Test
    void aSparkplugCertificateNeedsThePermissionForItsBirth() throws Exception {
        startWith(
                "mqtt.sparkplugAware=true",
                "http.login.url=URL/${username}",
                "http.acl.url=URL/${action}/${topic}");
        service = request -> request.startsWith("/subscribe/spBv1.0%2Fsecret") ? "403 " : "204 ";
        String certificates = "$sparkplug/certificates/spBv1.0/";
        try (UserClient edge = connect("edge", "pw");
                UserClient host = connect("host", "pw")) {
            assertTrue(
                    host.subscribes(certificates + "secret/#")
                            && host.subscribes(certificates + "plant/#"));
            assertTrue(
                    edge.publishes("spBv1.0/secret/NBIRTH/1")
                            && edge.publishes("spBv1.0/plant/NBIRTH/1"));
            assertEquals(certificates + "plant/NBIRTH/1", host.nextTopic());
        }
    }

    @Test
    void aRefusedSubscribeLeavesTheExistingSubscription() throws Exception {
        startWith(
                "aclCache=1d",
                "http.login.url=URL/${username}",
                "http.acl.url=URL/${qos}/${topic}");
        service = request -> request.startsWith("/2/") ? "403 " : "204 ";
        try (UserClient ann = connect("ann", "pw");
                UserClient bob = connect("bob", "pw")) {
            assertTrue(ann.subscribes("a"));
            assertFalse(ann.subscribes("a", QoS.EXACTLY_ONCE));
            assertTrue(ann.subscribes("b") && bob.publishes("a"));
            assertEquals("a", ann.nextTopic());
        }
    }

    @Test
    void aGoAuthServiceDecidesEachTopicUntilItsCacheIsInvalidated() throws Exception {
        startWith(
                "aclCache=1d",
                "http.response=go-auth-status",
                "http.login.url=URL/user?u=${username}",
                "http.acl.url=URL/acl",
                "http.acl.body=acc=${acc}&topic=${topic}");
        service =
                request ->
                        request.endsWith("topic=no") || request.endsWith("acc=1&topic=unreadable")
                                ? "403 "
                                : "200 ";
        try (UserClient ann = new UserClient(mqtt(), "c1", "ann", "pw", 0, "will").accepted();
                UserClient bob = new UserClient(mqtt(), "c2", "bob", "pw", 0, "no")) {
            assertEquals(ReasonCode.NOT_AUTHORIZED, bob.answer());
            assertTrue(ann.publishes("a") && ann.subscribes("b"));
            assertFalse(ann.publishes("no") || ann.subscribes("unreadable"));
            assertTrue(
                    ctl.run("explain", "--from", "c1", "-c", "c1", "-t", "fresh")
                            .contains("authSources.old allows it"));
            command("authSources.old allows it", "acl check -u ann publish other");
            service = request -> request.startsWith("/user") ? "200 " : "403 ";
            assertTrue(ann.publishes("a"));
            ctl.expect(1, "publish +deny", "auth-source", "test", "old", "--publish", "a");
            command("invalidate +ok", "auth-source invalidate");
            assertFalse(ann.publishes("a"));
            service = _ -> "200 ";
            ok("PATCH access", "{'denyByDefault':true}");
            ctl.expect(1, "may not grant topics", "acl", "check", "publish", "c");
        }
    }

    @Test
    void guessesThatMakeTheServiceFailAreRateLimited() throws Exception {
        startWith(
                "auth.passwords.failuresMax=1", "http.login.url=URL/?u=${username}&p=${password}");
        service = _ -> "500 ";
        for (int i = 0; i < 3; i++) {
            assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("ann", "same"));
        }
        assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("ann", "second"));
        assertEquals(ReasonCode.CONNECTION_RATE_EXCEEDED, login("ann", "third"));
    }

    @Test
    void rotatingPasswordsAreNoGuessesWhileAProxyReportsAnOutage() throws Exception {
        startWith(
                "auth.passwords.failuresMax=1", "http.login.url=URL/?u=${username}&p=${password}");
        service = _ -> "502 ";
        for (int i = 0; i < 5; i++) {
            assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("ann", "token" + i));
        }
        service = _ -> "204 ";
        assertFalse(login("ann", "latest").isError());
    }

    @Test
    void aSuperuserFromAFormEndsWhenItsUserIsInvalidated() throws Exception {
        startWith(
                "grantTopics=true",
                "aclCache=1d",
                "http.login.url=URL/login/${username}",
                "http.acl.url=URL/acl/${topic}");
        service =
                request ->
                        request.startsWith("/login")
                                ? "200 result=allow&is_superuser=true"
                                : "200 result=deny";
        try (UserClient root = connect("root", "pw")) {
            assertTrue(root.publishes("a"));
            service =
                    request ->
                            request.startsWith("/login") ? "200 result=allow" : "200 result=deny";
            command("invalidate +ok", "auth-source invalidate --user root");
            await().until(() -> !root.publishes("a"));
        }
    }

    @Test
    void aLocalAccountCanBeASuperuserWithoutRevealingItsPassword() throws Exception {
        startWith(
                "grantTopics=true",
                "superusersOfAllLogins=true",
                "aclCache=1d",
                "http.login.url=URL/login/${username}/${password}",
                "http.superuser.url=URL/super/${username}",
                "http.acl.url=URL/acl/${topic}");
        service = request -> request.startsWith("/super/backend") ? "204 " : "403 ";
        try (UserClient backend = connect("backend", device("backend"));
                UserClient pump = connect("pump", device("pump"))) {
            assertTrue(backend.publishes("a") && backend.publishes("b"));
            assertEquals(List.of("/super/backend "), requests);
            assertFalse(pump.publishes("a"));
        }
    }
}
