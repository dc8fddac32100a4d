package io.carillon.api.cli.importer.emqx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Imported;
import io.carillon.api.cli.importer.Json;
import io.carillon.api.cli.importer.Probe;
import io.carillon.api.v1.ImportResult.Outcome;
import io.carillon.api.v1.ImportedMessage;
import io.carillon.api.v1.UserProperty;
import io.carillon.auth.Identity;
import io.carillon.auth.Operation;
import io.carillon.auth.acl.AclFile;
import io.carillon.auth.password.PasswordFileException;
import io.carillon.auth.password.PasswordHash;
import io.carillon.config.auth.AclKeys;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.node.Broker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code export.escript} describes the archive's content. */
final class EmqxImportTest {
    @TempDir Path out;

    private Imported read(byte[] export) {
        return Imported.write(
                EmqxImport.read("export", ByteBuffer.wrap(export), List.of(), Set.of()), out);
    }

    private Imported archive() throws IOException {
        return read(Imported.sample("emqx/export.tar.gz"));
    }

    @Test
    void usersKeepTheirPasswords() throws Exception {
        Imported imported = archive();

        assertEquals(Optional.of(out.resolve("acl.yaml")), imported.config().find(AclKeys.FILE));
        assertTrue(imported.logsIn("ann", "ann-secret"));
        assertFalse(imported.logsIn("ann", "root-secret"));
        assertEquals(List.of("gateway"), imported.names(Outcome.LEFT_OUT, "user"));
        assertEquals(List.of("emqx_app"), imported.names(Outcome.LEFT_OUT, "table"));
    }

    @Test
    void rulesAllowWhatTheyDid() throws Exception {
        Imported imported = archive();

        assertTrue(imported.mayPublish("ann", "plant/a"));
        assertFalse(imported.mayPublish("ann", "plant/keys"));
        assertFalse(
                imported.rules()
                        .mayPublish(
                                Imported.client("ann"),
                                Topic.of("plant/a"),
                                QoS.EXACTLY_ONCE,
                                false));
        assertFalse(
                imported.rules()
                        .mayPublish(
                                Imported.client("ann"),
                                Topic.of("plant/a"),
                                QoS.AT_MOST_ONCE,
                                true));
        assertTrue(imported.maySubscribe("ann", "plant/+/up"));
        assertTrue(imported.mayPublish("ben", "devices/ben/a"));
        assertFalse(imported.mayPublish("ben", "devices/ann/a"));
        assertTrue(imported.maySubscribe("ben", "news/#"));
        assertTrue(imported.maySubscribe("ben", "#"));
        assertFalse(imported.maySubscribe("ben", "+"));
        assertFalse(
                imported.rules()
                        .decide(Identity.absent("x1", "ann", Set.of()), new Operation.Connect())
                        .allowed());
        assertTrue(imported.maySubscribe("root", "#"));
        assertEquals("127.0.0.1", imported.plan().settings().get("auth.networks.network-1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{allow, {ipaddr, <127.0.0.0/8>}, all, [<a>]}. {deny, all}.|true",
                "{allow, {ipaddrs, [<10.0.0.1>, <127.0.0.1>]}, all, [<a>]}. {deny, all}.|true",
                "{allow, {ipaddr, <10.0.0.0/8>}, all, [<a>]}. {deny, all}.|false",
                "{allow, {'and', [{ipaddr, <127.0.0.1>}, {clientid, <b>}]}, all, [<a>]}. {deny, all}.|false",
                "{deny, {ipaddr, <127.0.0.1>}, all, [<a>]}.|false",
                "{deny, {ipaddr, <::1>}, all, [<a>]}.|true",
                "{deny, {ipaddr, <10.0.0.0/99>}, all, [<a>]}.|false"
            })
    void addressRulesAreKept(String rules, boolean allowed) throws Exception {
        try (Broker broker = acl(rules).start();
                Probe client = new Probe(broker.address("tcp"), "one", null, "")) {
            assertEquals(allowed, client.publish("a", false));
        }
    }

    private Imported acl(String rules) throws IOException {
        return settings(
                "authorization {no_match = allow, sources = [{type = file, rules = \"\"\""
                        + rules.replaceAll("[<>]", "\"")
                        + "\"\"\"}]}");
    }

    @Test
    void retainedMessagesAndBansAreRead() throws IOException {
        Imported imported = archive();

        assertEquals(
                ImportedMessage.newBuilder()
                        .setTopic("emqx/a")
                        .setPayload(ByteString.copyFromUtf8("on"))
                        .setQos(1)
                        .setRetain(true)
                        .setContentType("text/plain")
                        .setCorrelationData(ByteString.fromHex("00ff"))
                        .addUserProperties(UserProperty.newBuilder().setName("k").setValue("v"))
                        .setExpires(Timestamp.newBuilder().setSeconds(4_102_444_800L))
                        .build(),
                imported.plan().retained().getFirst());
        assertEquals(70_000, imported.plan().retained().getLast().getPayload().size());
        assertEquals(
                List.of(
                        "CLIENT flood 4102444800",
                        "NETWORK 192.0.2.7 0",
                        "USER gone 1600000060",
                        "NETWORK 198.51.100.0/24 0"),
                bans(imported));
        assertEquals(List.of("^x"), imported.names(Outcome.LEFT_OUT, "ban"));
    }

    private static List<String> bans(Imported imported) {
        return imported.plan().bans().stream()
                .map(
                        ban ->
                                ban.getKind()
                                        + " "
                                        + ban.getValue()
                                        + " "
                                        + ban.getUntil().getSeconds())
                .toList();
    }

    @Test
    void theJsonOfVersion4IsRead() throws Exception {
        String stored =
                "salt" + HexFormat.of().formatHex(ImportPlan.sha256(UTF_8.encode("saltsecret")));
        Imported imported =
                read(
                        """
    {"version": "4.4",
     "auth_mnesia": [{"login": "ann", "type": "username", "password": "HASH"},
                     {"login": "pump", "type": "clientid", "password": "HASH"}],
     "acl_mnesia": [{"type": "all", "topic": "a/#", "action": "pubsub", "access": "allow"},
                    {"type": "username", "type_value": "ann", "topic": "a/b", "action": "pub", "access": "deny"}],
     "blacklist": [{"who": {"peerhost": [58, 58, 49]}, "until": 4102444800}]}
    """
                                .replace(
                                        "HASH",
                                        Base64.getEncoder().encodeToString(stored.getBytes(UTF_8)))
                                .getBytes(UTF_8));

        assertTrue(imported.logsIn("ann", "secret"));
        assertEquals(List.of("pump"), imported.names(Outcome.LEFT_OUT, "user"));
        assertTrue(imported.mayPublish("ben", "a/b"));
        assertFalse(imported.mayPublish("ann", "a/b"));
        assertEquals(List.of("NETWORK ::1 4102444800"), bans(imported));
    }

    /** Hashes of "secret" with the salt "12345678", by Python's hashlib. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: md5, salt_position: disable}|5ebe2294ecd0e0f08eab7690d2a6ee69",
                "{name: sha}|64d18a8ddb8c33894498b264dbdfa53fe9400dab",
                "{name: plain, salt_position: suffix}|secret12345678",
                "{name: pbkdf2, mac_fun: sha512, iterations: 10}|f8c592e80d20278ed32cad246d5639454749c6e476a355f469a097b10eead8f9db4dd4c086556907db88c6b0b1931781fee6c738525dee22f678b30463c6c1db"
            })
    void otherHashesAreChecked(String algorithm, String stored) throws PasswordFileException {
        PasswordHash hash =
                PasswordHash.parse(
                        Hashes.of(
                                        Json.parse(algorithm),
                                        "ann",
                                        ByteString.copyFromUtf8("12345678"),
                                        stored)
                                .orElseThrow());

        assertTrue(hash.matches("secret".getBytes(UTF_8)));
        assertFalse(hash.matches("Secret".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "not json",
                "{\"version\": \"4.2\"}",
                "{\"version\": \"4.4\", \"blacklist\": 1}"
            })
    void somethingElseIsRefused(String text) {
        String message = assertThrows(Problem.class, () -> read(text.getBytes(UTF_8))).getMessage();
        assertTrue(message.startsWith("export can't be read as an export of EMQX"), message);
    }

    @Test
    void anArchiveThatIsCutShortIsRefused() throws IOException {
        byte[] whole = Imported.sample("emqx/export.tar.gz");
        for (int length = 1; length < whole.length - 100; length += 37) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThrows(Problem.class, () -> read(cut));
        }
    }

    @Test
    void anArchiveHasNoOtherFileRead() throws IOException {
        Path other = Files.writeString(out.resolve("other.conf"), "a = 1");
        byte[] export =
                EmqxFuzzTest.archive(
                        "cluster.hocon", ("include file(\"" + other + "\")").getBytes(UTF_8));

        String message = assertThrows(Problem.class, () -> read(export)).getMessage();
        assertTrue(message.contains("cluster.hocon includes"), message);
    }

    private Imported settings(String hocon) throws IOException {
        return read(EmqxFuzzTest.archive("cluster.hocon", hocon.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{allow, all}.|$x/a|true",
                "{deny, all}.|$x/a|false",
                "`{allow, {user, {re, <^(bob|ann)$>}}, all, [<a>]}. {deny, all}.`|a|true",
                "`{allow, {user, {re, <^bob$|^an>}}, all, [<a>]}. {deny, all}.`|a|true",
                "`{allow, {user, {re, <^(bob|an)$>}}, all, [<a>]}. {deny, all}.`|a|false",
                "`{deny, {user, {re, <^bob|nn$>}}, all, [<a>]}.`|a|false",
                "{allow, {security_profile, legacy}}. {deny, all}.|a|false",
                "{deny, {security_profile, hardened}}.|a|false",
                "{deny, all, all, [<#>]}.|$SYS/a|false",
                "{deny, all, subscribe, [{eq, <#>}]}.|$share/g/#|false",
                "{deny, all, subscribe, [{eq, <#>}]}.|a/#|true",
                "{allow, all, all, [<a/b>]}. {deny, all, all, [<a/#>]}.|a/b|true",
                "{allow, all, all, [<%u>]}. {deny, all}.|ann|false",
                "{deny, all, all, [<$queue/a>]}.|$share/$queue/a|false",
                "{deny, all, all, [<a/${zone}/b>]}.|a/1/2/b|false",
                "{deny, {zone, <z>}, all, [<a>]}.|a|false",
                "{deny, {user, {re, <^b>}}, all, [<a>]}.|a|true",
                "{deny, {'or', [{user, <b>}, {user, {re, <^a>}}]}, all, [<a>]}.|a|false",
                "{allow, {'and', [{user, <ann>}, {zone, <z>}]}, all, [<a>]}. {deny, all}.|a|false",
                "{deny, all, {subscribe, [{qos, 2}]}, [<a>]}.|a|true"
            })
    void theFirstMatchingRuleDecides(String rules, String filter, boolean allowed)
            throws Exception {
        assertEquals(allowed, acl(rules).maySubscribe("ann", filter));
    }

    @Test
    void catchAllRulesBecomeDefaults() throws Exception {
        AclFile rules =
                settings(
                                "authorization {no_match = deny, sources = [{type = file, rules = \"\"\"{allow, all, publish, [\"#\"]}. {deny, all}.\"\"\"}]}")
                        .rules();
        assertTrue(rules.allowsByDefault());
        assertEquals(List.of(), rules.catchAlls(true, 1));
        assertEquals(List.of(), rules.catchAlls(false, 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorization.future = 1",
                "listeners.tcp.a.mountpoint = \"${zone}/\"",
                "listeners.tcp.a.access_rules = [deny all]",
                "mqtt.peer_cert_as_username = cn",
                "zones.z.mqtt.wildcard_subscription = false",
                "exhook = {servers = [{name = a}]}",
                "authentication = [{mechanism = password_based, backend = http}, {mechanism = password_based, backend = built_in_database}]"
            })
    void aRestrictionWithoutATranslationIsRefused(String hocon) throws IOException {
        assertEquals(
                List.of(hocon.substring(0, hocon.indexOf(' '))),
                settings(hocon).names(Outcome.REFUSED, "setting"));
        assertFalse(Files.exists(out.resolve("carillon.yaml")));
    }

    @Test
    void workersShareAQueue() throws Exception {
        try (Broker broker = settings("log {}").start();
                Probe one = new Probe(broker.address("tcp"), "one", null, "");
                Probe two = new Probe(broker.address("tcp"), "two", null, "")) {
            assertTrue(
                    one.subscribe("$queue/jobs")
                            && two.subscribe("$queue/jobs")
                            && one.publish("jobs", false));
            assertEquals(1, one.drain().size() + two.drain().size());
            assertTrue(
                    one.unsubscribe("$queue/jobs")
                            && one.publish("jobs", false)
                            && one.publish("jobs", false));
            assertEquals(List.of("jobs", "jobs"), two.drain());
        }
    }
}
