package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.TokenIssuer;
import io.carillon.testing.UserClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Discovery, renewal, key withdrawal and introspection for MQTT clients. */
@Tag("slow")
final class DeviceTokenTest extends AccessFixture {
    @AutoClose private FakeProvider provider;

    private void startWith(String... more) throws Exception {
        provider = new FakeProvider();
        Stream<String> settings =
                Stream.of(
                        "auth.jwt.issuer=" + provider.url(),
                        "auth.jwt.audience=mqtt",
                        "auth.jwt.clockSkew=0");
        start(Stream.concat(settings, Stream.of(more)).toArray(String[]::new));
    }

    private String token(String user, String... rights) {
        return provider.sign(provider.claims(user).claim("rights", List.of(rights)));
    }

    private UserClient client(String id, String token, long expirySeconds) throws IOException {
        return new UserClient(mqtt(), id, token, expirySeconds).accepted();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void aRenewalAppliesNewTopicsAtOnceAndDropsADeniedWill(int expiry) throws Exception {
        startWith("auth.jwt.publishClaim=rights", "auth.jwt.subscribeClaim=rights");
        try (UserClient ann = client("ann", token("ann", "will/#", "in/#", "a"), expiry);
                UserClient bob = connect("", token("bob", "#"))) {
            assertTrue(
                    ann.subscribes("in/#") && bob.subscribes("will/#") && bob.publishes("in/old"));
            assertEquals("in/old", ann.nextTopic());
            assertTrue(ann.publishes("a"));
            assertFalse(ann.publishes("b"));

            ann.renew(token("ann", "in/new", "b")).expectRenewed();
            assertFalse(ann.publishes("a"));
            assertTrue(ann.publishes("b") && bob.publishes("in/old") && bob.publishes("in/new"));
            assertEquals("in/new", ann.nextTopic());

            // At a takeover the shard publishes the will without asking the connection.
            try (UserClient successor = client("ann", token("ann", "#"), 0)) {
                assertTrue(successor.publishes("will/marker"));
                assertEquals("will/marker", bob.nextTopic());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void aRenewalAppliesNewGroupsAtOnce(int expiry) throws Exception {
        startWith("auth.jwt.groupsClaim=rights");
        ok("PUT groups/day", "{'rules':[{'deny':'publish','topics':['in/night']}]}");
        ok("PUT groups/night", "{'rules':[{'deny':'all','topics':['in/day']}]}");
        try (UserClient ann = client("ann", token("ann", "day"), expiry);
                UserClient bob = connect("", token("bob"))) {
            assertTrue(ann.publishes("in/day") && ann.subscribes("in/#"));
            ann.renew(token("ann", "night")).expectRenewed();
            assertFalse(ann.publishes("in/day"));
            assertTrue(bob.publishes("in/day") && bob.publishes("in/night"));
            assertEquals("in/night", ann.nextTopic());
            ok("PUT groups/night", "{'disabled':true}");
            ann.expectRevoked();
        }
    }

    @Test
    void aRenewalReleasesWithheldMessages() throws Exception {
        startWith("auth.jwt.subscribeClaim=rights");
        try (UserClient ann = client("ann", token("ann", "#"), 60);
                UserClient bob = connect("", token("bob"))) {
            ann.send(Subscribe.of(1, "in/#", SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
            ann.expect(Suback.class);
            ann.renew(token("ann", "in/b")).expectRenewed();
            assertTrue(bob.publishes("in/a") && bob.publishes("in/b"));
            assertEquals("in/b", ann.nextTopic());
            ann.renew(token("ann", "#")).expectRenewed();
            assertEquals("in/a", ann.nextTopic());
        }
    }

    @Test
    void aRenewalNeedsAValidTokenOfTheSameUserAndSetsTheExpiry() throws Exception {
        startWith();
        for (String token :
                List.of(
                        token("bob"),
                        "junk",
                        provider.sign(provider.claims("ann").audience("billing")))) {
            try (UserClient ann = client("ann", token("ann"), 0)) {
                ann.renew(token).expectRevoked();
            }
        }
        try (UserClient ann = client("ann", token("ann"), 0)) {
            Date soon = Date.from(Instant.now().plusSeconds(6));
            ann.renew(provider.sign(provider.claims("ann").expirationTime(soon))).expectRenewed();
            assertEquals(ReasonCode.MAXIMUM_CONNECT_TIME, ann.expect(Disconnect.class).reason());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWithdrawnKeyDisconnectsOnlyIfConfigured(boolean disconnect) throws Exception {
        startWith("auth.jwt.disconnectOnKeyWithdrawal=" + disconnect);
        try (UserClient ann = client("ann", token("ann"), 0)) {
            provider.signer = TokenIssuer.es256("second");
            assertEquals(ReasonCode.SUCCESS, login("", token("bob")));
            if (disconnect) {
                ann.expectRevoked();
            } else {
                assertTrue(ann.publishes("a"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"ban add --user ann, BANNED", "user revoke ann, NOT_AUTHORIZED"})
    void aLockoutAppliesToRenewedAndNewConnections(String lockout, ReasonCode reason)
            throws Exception {
        startWith();
        try (UserClient ann = client("ann", token("ann"), 0)) {
            ann.renew(token("ann")).expectRenewed();
            command("(?s).*", lockout);
            assertTrue(ann.expect(Disconnect.class).reason().isError());
        }
        try (UserClient ann = new UserClient(mqtt(), "ann", token("ann"), 0)) {
            assertEquals(reason, ann.answer());
        }
    }

    @Test
    void anOutageAffectsOnlyUnknownKeysAndIsExported() throws Exception {
        startWith();
        String known = token("ann");
        assertEquals(ReasonCode.SUCCESS, login("", known));
        provider.down = true;
        provider.signer = TokenIssuer.es256("second");
        assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("", token("ann")));
        assertEquals(ReasonCode.SUCCESS, login("", known));
        URI metrics =
                URI.create(
                        "http://127.0.0.1:"
                                + node.broker().httpAddress().orElseThrow().getPort()
                                + "/metrics");
        try (InputStream in = metrics.toURL().openStream()) {
            String page = new String(in.readAllBytes(), UTF_8);
            assertTrue(
                    page.contains(
                            "carillon_identity_provider_up{node=\"test\",provider=\"clients\"} 0"));
            assertTrue(page.contains("carillon_identity_provider_keys_age_seconds{"));
        }
    }

    @Test
    void aRestartDuringAnOutageUsesSavedKeysOrIsNotReady() throws Exception {
        startWith();
        String withdrawn = token("ann");
        assertEquals(ReasonCode.SUCCESS, login("", withdrawn));
        assertEquals(
                ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                login("", TokenIssuer.es256("bad").token("bob")));
        provider.signer = TokenIssuer.es256("first"); // a new key under the same ID
        assertEquals(ReasonCode.SUCCESS, login("", token("ann")));

        provider.down = true;
        start("auth.jwt.issuer=" + provider.url(), "auth.jwt.audience=mqtt");
        assertEquals(ReasonCode.SUCCESS, login("", token("ann")));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("", withdrawn));
        await().until(() -> readiness() == 200);

        start("auth.jwt.issuer=" + provider.url() + "/other", "auth.jwt.audience=mqtt");
        assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("", token("ann")));
        assertEquals(503, readiness());
        start(
                "auth.jwt.issuer=" + provider.url() + "/other",
                "auth.jwt.audience=mqtt",
                "auth.jwt.readyWithoutKeys=true");
        await().until(() -> readiness() == 200);
    }

    @Test
    void aNodeWithOpaqueTokensIsNotReadyAfterARestartUntilIntrospectionResponds() throws Exception {
        provider = new FakeProvider();
        String[] settings = {
            "auth.jwt.issuer=" + provider.url(),
            "auth.jwt.requiredClaims=sub",
            "auth.jwt.introspection.clientId=broker",
            "auth.jwt.introspection.clientSecretFile="
                    + Files.writeString(folder.resolve("secret"), "s")
        };
        provider.opaque.put("a", "{'active':true,'sub':'ann'}");
        start(settings);
        assertEquals(ReasonCode.SUCCESS, login("", token("ann")));
        assertEquals(ReasonCode.SUCCESS, login("any", "a"));
        provider.down = true;
        start(settings);
        assertEquals(ReasonCode.SUCCESS, login("", token("ann")));
        assertEquals(503, readiness());
        provider.down = false;
        start(settings);
        await().until(() -> readiness() == 200);
    }

    @Test
    void aBadTokenDoesNotDelayTheKeyThatItNames() throws Exception {
        startWith();
        for (String keyId : List.of("first", "second")) {
            assertEquals(
                    ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                    login("", TokenIssuer.es256(keyId).token("bob")));
            provider.signer = TokenIssuer.es256(keyId);
            assertEquals(ReasonCode.SUCCESS, login("", token("ann")));
        }
    }

    @ParameterizedTest
    @CsvSource({"unknown, ''", "unknown, 'order: first-match'", "none, ''"})
    void aTokenWithoutGroupsEscapesNoDenyRuleAndGainsNoAllowRule(String absent, String order)
            throws Exception {
        Path acl =
                Files.writeString(
                        folder.resolve("acl.yaml"),
                        order
                                + "\nrules: [{deny: all, group: guests, topics: [in/file]}, {allow: all, topics: ['in/#']}]");
        startWith(
                "auth.jwt.groupsClaim=rights",
                "auth.jwt.absentGroups=" + absent,
                "acl.file=" + acl);
        try (UserClient ann = connect("", provider.sign(provider.claims("ann")));
                UserClient bob = connect("", token("bob"))) {
            ok(
                    "PUT groups/night",
                    "{'rules':[{'deny':'all','topics':['in/stored']},{'allow':'all','topics':['night']}]}");
            assertTrue(ann.publishes("in/open"));
            assertFalse(ann.publishes("night"));
            for (String topic : List.of("in/file", "in/stored")) {
                assertTrue(bob.publishes(topic));
                assertEquals(absent.equals("none"), ann.publishes(topic));
                assertEquals(absent.equals("none"), ann.subscribes(topic));
            }
            assertEquals(
                    absent.equals("unknown"),
                    ok("GET denials", "").toString().contains("auth.jwt.absentGroups"));
        }
    }

    private int readiness() throws IOException {
        URI url =
                URI.create(
                        "http://127.0.0.1:"
                                + node.broker().httpAddress().orElseThrow().getPort()
                                + "/health/ready");
        return ((HttpURLConnection) url.toURL().openConnection()).getResponseCode();
    }

    @Test
    void groupsInOneStringDoNotEscapeADenyRule() throws Exception {
        Path acl =
                Files.writeString(
                        folder.resolve("acl.yaml"),
                        "rules: [{deny: all, group: guests, topics: [a]}, {allow: all, topics: ['#']}]");
        startWith("auth.jwt.groupsClaim=groups", "acl.file=" + acl);
        ok("PUT groups/blocked", "{'rules':[{'deny':'all','topics':['a']}]}");
        ok("PUT groups/retired", "{'disabled':true}");
        for (String groups :
                List.of("staff blocked", "staff,retired", "guests staff", "night staff")) {
            assertEquals(
                    groups.equals("night staff")
                            ? ReasonCode.SUCCESS
                            : ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                    login("", provider.sign(provider.claims("ann").claim("groups", groups))),
                    groups);
        }
    }

    @Test
    void aListenerOffersOnlyItsMethods() throws Exception {
        startWith(
                "auth.allowAnonymous=true",
                "listeners.tcp.auth.methods=password",
                "listeners.apps.type=mqtt",
                "listeners.apps.bind=127.0.0.1:0",
                "listeners.apps.auth.methods=jwt");
        String secret = device("pump");
        InetSocketAddress apps = node.broker().address("apps");
        assertEquals(ReasonCode.SUCCESS, login("pump", secret));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("ann", token("ann")));
        try (UserClient ann = new UserClient(mqtt(), "ann", token("ann"), 0)) {
            assertEquals(ReasonCode.BAD_AUTHENTICATION_METHOD, ann.answer());
        }
        assertEquals(ReasonCode.SUCCESS, UserClient.login(apps, "ann", token("ann")));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, UserClient.login(apps, "pump", secret));
    }

    @Test
    void opaqueTokensAreIntrospectedAndCached() throws Exception {
        startWith(
                "auth.jwt.introspection.clientId=broker",
                "auth.jwt.introspection.maxCacheEntries=1",
                "auth.jwt.introspection.clientSecretFile="
                        + Files.writeString(folder.resolve("secret"), "s"));
        String active = "{'active':true,'sub':'ann','aud':'mqtt'";
        provider.opaque.putAll(
                Map.of(
                        "a",
                        active + "}",
                        "b",
                        active + "}",
                        "expired",
                        active + ",'exp':1}",
                        "refresh",
                        active + ",'token_type':'refresh_token'}",
                        "foreign",
                        "{'active':true,'sub':'ann'}"));
        assertEquals(ReasonCode.SUCCESS, login("pump", device("pump")));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("pump", "mistyped"));
        for (String token : List.of("a", "a", "b", "a")) {
            assertEquals(ReasonCode.SUCCESS, login("any", token));
        }
        assertEquals(List.of("a", "b", "a"), provider.introspected);
        for (String token : List.of("unknown", "expired", "refresh", "foreign")) {
            assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("any", token), token);
        }

        for (String type : List.of("Bearer", "JWT", "at+jwt")) {
            String token = type.replace('+', '-');
            provider.opaque.put(token, active + ",'token_type':'" + type + "'}");
            assertEquals(ReasonCode.SUCCESS, login("any", token), type);
        }
        provider.opaque.put("id", active + ",'token_type':'JWT','token_use':'id'}");
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("any", "id"));

        for (String names :
                List.of("'username':'ann','client_id':'app'", "'sub':'','client_id':'ann'")) {
            provider.opaque.put("named", "{'active':true,'aud':'mqtt'," + names + "}");
            try (UserClient ann = client("ann", "named", 0)) {
                ann.renew("a").expectRenewed();
            }
        }
        try (UserClient ann = client("ann", "a", 0)) {
            provider.down = true;
            assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("any", "b"));
            provider.introspected.clear();
            ann.renew("replaced");
            await().until(() -> provider.introspected.contains("replaced"));
            assertTrue(ann.renew("b").publishes("a"));
            provider.down = false;
            ann.expectRenewed();
        }
    }

    @Test
    void aListenerCanIgnoreTheSuffixOfTheAwsSdk() throws Exception {
        startMixed(
                "listeners.tcp.auth.ignoreSdkSuffix=true",
                "listeners.plain.type=mqtt",
                "listeners.plain.bind=127.0.0.1:0");
        String secret = device("pump");
        String name = "pump?SDK=Python&Version=1.5.4";
        assertEquals(ReasonCode.SUCCESS, login("?SDK=Java&Version=1", null));
        command("(?s).*", "access set --anonymous deny");
        assertEquals(ReasonCode.SUCCESS, login(name, secret));
        assertEquals(ReasonCode.BAD_USER_NAME_OR_PASSWORD, login("pump&SDK=Python", secret));
        assertEquals(
                ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                UserClient.login(node.broker().address("plain"), name, secret));
    }
}
