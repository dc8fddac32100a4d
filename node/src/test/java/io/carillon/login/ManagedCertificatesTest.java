package io.carillon.login;

import static com.hivemq.client.mqtt.mqtt5.message.connect.connack.Mqtt5ConnAckReasonCode.NOT_AUTHORIZED;
import static com.hivemq.client.mqtt.mqtt5.message.connect.connack.Mqtt5ConnAckReasonCode.SUCCESS;
import static io.carillon.login.Node.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5DisconnectException;
import io.carillon.config.ConfigReader;
import io.carillon.node.Broker;
import io.carillon.pem.CertificateIds;
import io.carillon.testing.Carillonctl;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Client certificates that are revoked or bound with carillonctl. */
@Tag("slow")
final class ManagedCertificatesTest {
    @TempDir Path folder;
    private Authority authority;
    @AutoClose private Node node;

    @BeforeEach
    void createAuthority() throws Exception {
        authority = new Authority(folder);
    }

    private void start(String... more) throws Exception {
        if (node != null) {
            node.close();
        }
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "node.dataDir=" + folder.resolve("data"),
                                "http.enabled=false",
                                "admin.bind=127.0.0.1:0",
                                "listeners.tls.type=mqtts",
                                "listeners.tls.bind=127.0.0.1:0",
                                "listeners.tls.tls.clientAuth=required",
                                "listeners.tls.tls.certificate=" + folder.resolve("server.pem"),
                                "listeners.tls.tls.privateKey=" + folder.resolve("server.key")));
        settings.addAll(List.of(more));
        node =
                new Node(
                        Broker.start(
                                new ConfigReader(Map.of(), "test")
                                        .read(Optional.empty(), settings)),
                        authority);
    }

    private Carillonctl ctl() {
        return new Carillonctl(
                "127.0.0.1:" + node.broker().adminAddress().orElseThrow().getPort(), folder);
    }

    private void ctl(int exit, String pattern, String line) {
        ctl().expect(exit, pattern, line.split(" "));
    }

    private String apply(String yaml) throws IOException {
        return "apply --prune -f " + Files.writeString(folder.resolve("state.yaml"), yaml);
    }

    /** Applies a file, and returns the command that undoes it. */
    private String undoOf(String yaml) throws IOException {
        return Pattern.compile("carillonctl (undo \\S+)")
                .matcher(ctl().run(apply(yaml).split(" ")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String exportedBindings() {
        return ctl().run("export", "--only=certificates");
    }

    private Path file(X509Bundle bundle) throws IOException {
        return Files.writeString(folder.resolve("client.pem"), bundle.getCertificatePathPEM());
    }

    private void assertLocksOut(X509Bundle certificate, String command) throws Exception {
        CompletableFuture<Throwable> end = new CompletableFuture<>();
        node.client("a", certificate)
                .addDisconnectedListener(context -> end.complete(context.getCause()))
                .buildBlocking()
                .connect();
        ctl(0, command.startsWith("cert revoke") ? "Closed 1 connection: a" : "", command);
        assertInstanceOf(Mqtt5DisconnectException.class, end.get(30, TimeUnit.SECONDS));
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", certificate)));
    }

    @Test
    void aRevocationSparesTheReplacementAndSurvivesARestart() throws Exception {
        String ca = "listeners.tls.tls.clientCa=" + folder.resolve("clients-ca.pem");
        start(ca);
        X509Bundle first = authority.client("pump", "a.test");
        X509Bundle second = authority.client("pump", "a.test");
        X509Bundle third = authority.client("pump", "a.test");
        assertLocksOut(first, "cert revoke --keep-key --reason stolen " + file(first));
        assertLocksOut(second, "cert revoke --key " + file(second));
        ctl(0, "certificate +CN=pump .*stolen", "cert revocations");

        start(ca, "auth.certificate.userName=none", "auth.allowAnonymous=true");
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", first)));
        assertLocksOut(
                third,
                "cert revoke --serial 00"
                        + third.getCertificate().getSerialNumber().abs().toString(16));
        ctl(0, "lifted", "cert reinstate " + CertificateIds.ofContent(first.getCertificate()));
        assertEquals(SUCCESS, connect(node.client("a", first)));
    }

    @Test
    void aRevocationCoversRenewalsAlsoOnABrokerFromAnExport() throws Exception {
        String ca = "listeners.tls.tls.clientCa=" + folder.resolve("clients-ca.pem");
        start(ca);
        X509Bundle stolen = authority.client("pump", "a.test");
        X509Bundle renewed = authority.withKeyOf(stolen, "pump");
        assertLocksOut(stolen, "cert revoke " + file(renewed));
        String exported = ctl().run("export").replaceFirst("exit 0$", "");

        start(ca, "node.dataDir=" + folder.resolve("second"));
        assertLocksOut(stolen, apply(exported));
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", renewed)));
    }

    @Test
    void aKeyThatOtherDevicesShareIsNotRevokedByAccident() throws Exception {
        start("listeners.tls.tls.clientCa=" + folder.resolve("clients-ca.pem"));
        X509Bundle retired = authority.client("pump", "a.test");
        X509Bundle other = authority.withKeyOf(retired, "valve");
        node.client("valve-1", other).buildBlocking().connect();
        ctl(1, "share this key: valve-1", "cert revoke " + file(retired));
        assertLocksOut(retired, "cert revoke --keep-key " + file(retired));
        assertEquals(SUCCESS, connect(node.client("b", other)));
    }

    @Test
    void bindingsAreExportedAppliedAndUndone() throws Exception {
        start("listeners.tls.tls.clientFingerprints=true");
        String id = "ab".repeat(32);
        String bound = "certificates: {" + id + ": {user: pump}}";
        String none = exportedBindings();
        ctl(2, "no stored user", apply(bound));
        ctl(2, "64 lowercase hex", apply("certificates: {AB: {user: pump}}"));
        String create = undoOf("users: {pump: {}}\n" + bound);
        ctl(0, id + ":\\s+user: pump", "export");
        String one = exportedBindings();
        ctl(2, "no stored user", apply("users: {}\n" + bound));

        String rename = undoOf(("users: {pump: {}}\n" + bound).replace("pump", "valve"));
        assertEquals(one.replace("pump", "valve"), exportedBindings());
        ctl(0, "", rename);
        assertEquals(one, exportedBindings());

        String prune = undoOf("users: {}");
        assertEquals(none, exportedBindings());
        ctl(1, "does not exist", "undo certificates." + id);
        ctl(0, "", prune);
        assertEquals(one, exportedBindings());

        ctl(0, "", apply("certificates: {}"));
        ctl(1, "unbound again", prune);
        assertEquals(none, exportedBindings());
        ctl(0, "", "undo certificates." + id);
        assertEquals(one, exportedBindings());

        ctl(0, "", "cert bind pump " + "cd".repeat(32));
        ctl(0, "", create);
        assertEquals(none, exportedBindings());
    }

    @Test
    void bindingsSpanSeveralBatches() throws Exception {
        start("listeners.tls.tls.clientFingerprints=true");
        String none = exportedBindings();
        ctl(0, "", "user add pump --no-password");
        ctl(
                0,
                "",
                apply(
                        IntStream.range(0, 1_001)
                                .mapToObj("  f%063x: {user: pump}\n"::formatted)
                                .collect(Collectors.joining("", "certificates:\n", ""))));
        assertEquals(
                1_001, exportedBindings().lines().filter(line -> line.contains("pump")).count());
        ctl(0, "", "user remove pump --yes");
        assertEquals(none, exportedBindings());
    }

    @Test
    void onlyABindingNamesTheUser() throws Exception {
        start("listeners.tls.tls.clientFingerprints=true", "auth.allowAnonymous=true");
        X509Bundle first = authority.client("AWS IoT Certificate", "a.test");
        X509Bundle second = authority.client("pump", "a.test");
        X509Bundle expired = authority.client("pump", "a.test", Instant.now().minusSeconds(60));
        ctl(3, "no stored user", "cert bind pump " + file(first));
        ctl(0, "", "user add pump --no-password");
        ctl(0, "", "user add other --no-password");
        ctl(0, "Bound 1", "cert bind pump " + file(first));
        ctl(1, "belongs to user pump", "cert bind other " + file(first));
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", second)));

        String fingerprint = CertificateIds.fingerprint(second.getCertificate());
        ctl(
                0,
                "Bound 2",
                "cert bind --from "
                        + Files.writeString(
                                folder.resolve("list"),
                                "pump,"
                                        + fingerprint.toUpperCase(Locale.ROOT)
                                        + "\npump,"
                                        + file(expired)));
        ctl(0, fingerprint + " +pump", "cert bindings --user pump");
        assertThrows(Exception.class, () -> connect(node.client("a", expired)));
        assertLocksOut(first, "cert unbind " + file(first));
        assertLocksOut(second, "user remove pump --yes");
        ctl(0, "certificates." + fingerprint, "undo users.pump --dry-run");
        ctl(0, "", "undo users.pump");
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", first)));
        assertLocksOut(second, "user remove pump --yes");
        ctl(0, "", "user add pump --no-password");
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", second)));
        ctl(0, "Bound 1", "cert bind pump " + fingerprint);

        start(
                "listeners.tls.tls.clientFingerprints=true",
                "auth.allowAnonymous=true",
                "auth.certificate.userName=none");
        assertEquals(NOT_AUTHORIZED, connect(node.client("a", second)));
    }
}
