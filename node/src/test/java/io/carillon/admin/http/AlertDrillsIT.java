package io.carillon.admin.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.carillon.dashboards.Drill;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.node.HangingDiskNode;
import io.carillon.storage.FileTree;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.RawClient;
import io.carillon.testing.RawConnection;
import io.carillon.testing.UserClient;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Causes failures in a standalone node, and checks that exactly their alerts fire, persist and
 * resolve.
 */
@Tag("programs")
@Tag("soak")
final class AlertDrillsIT extends AccessFixture {
    private final Drill drill = new Drill(() -> List.of(node.broker().httpAddress().orElseThrow()));

    @Test
    void aNodeDiesAndItsTargetVanishes() throws Exception {
        start();
        assertTrue(publishes("a"));
        drill.hold(5).quiet(5);
        stop();
        drill.hold(3).tilesShowAnOutage().hold(130).fired(130, "NodeDown");
        drill.vanish(80).fired(75, "TargetsVanished");
        start();
        drill.hold(2).quiet(2).verify(folder);
    }

    @Test
    void theIdentityProviderIsDown() throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            provider.down = true;
            start("auth.jwt.issuer=" + provider.url(), "auth.jwt.audience=mqtt");
            String token = provider.sign(provider.claims("ann"));
            drill.until("identity_provider_keys_age_seconds", age -> age > 0)
                    .repeat(30, () -> assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("", token)))
                    .fired(24, "LoginsFailing", "IdentityProviderDown", "NodeNotReady")
                    .verify(folder);
            drill.evaluatedEvery(10)
                    .hold(12 * 60)
                    .fired(20, "IdentityProviderDown", "SigningKeysExpiring", "NodeNotReady");
            provider.down = false;
            drill.until("ready", ready -> ready == 1)
                    .repeat(3, () -> assertEquals(ReasonCode.SUCCESS, login("", token)))
                    .quiet(3)
                    .verify(folder);
        }
    }

    @Test
    void theWebhookIsDownWhileLoginsAreRare() throws Exception {
        AtomicInteger status = new AtomicInteger(503);
        byte[] allow = "{\"result\": \"allow\"}".getBytes(StandardCharsets.UTF_8);
        HttpServer webhook =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(status.get(), allow.length);
                    exchange.getResponseBody().write(allow);
                    exchange.close();
                });
        webhook.start();
        try {
            start(
                    "auth.http.url=http://127.0.0.1:" + webhook.getAddress().getPort(),
                    "auth.http.timeout=9s");
            drill.hold(6).quiet(6);
            assertEquals(ReasonCode.SERVER_UNAVAILABLE, login("ann", "secret"));
            drill.hold(20).fired(14, "IdentityProviderDown");
            status.set(200);
            assertEquals(ReasonCode.SUCCESS, login("ann", "secret"));
            drill.hold(2).quiet(2).verify(folder);
        } finally {
            webhook.stop(0);
        }
    }

    @Test
    void everyLoginIsRejected() throws Exception {
        start("auth.allowAnonymous=false");
        String secret = device("ann");
        drill.repeat(
                        30,
                        () -> {
                            for (int i = 0; i < 10; i++) {
                                assertTrue(login(null, null).isError());
                            }
                        })
                .fired(15, "LoginsRejected");
        drill.repeat(10, () -> assertEquals(ReasonCode.SUCCESS, login("ann", secret)))
                .quiet(3)
                .verify(folder);
    }

    @Test
    void oneMessageIsLostAfterHarmlessEvents() throws Exception {
        start(
                "mqtt.queue.maxMessages=1",
                "mqtt.queue.policy=drop-oldest",
                "auth.allowAnonymous=true");
        subscribeAndLeave("billing", "a");
        new UserClient(mqtt(), "owned", "ann", device("ann"), 600, null).accepted().close();
        drill.repeat(
                        15,
                        () -> {
                            ok("POST publish/a?qos=0", "offline");
                            try (UserClient other =
                                    new UserClient(mqtt(), "owned", null, null, 600, null)) {
                                assertEquals(ReasonCode.NOT_AUTHORIZED, other.answer());
                            }
                        })
                .quiet(15);
        assertTrue(publishes("a"));
        assertTrue(publishes("a"));
        drill.hold(55).fired(55, "MessagesDropped").hold(10).quiet(3).verify(folder);
    }

    @Test
    void aWorkQueueFillsAndUsesItsReserve() throws Exception {
        start("workQueues.q.filter=jobs", "workQueues.q.maxMessages=1");
        assertTrue(publishes("jobs"));
        drill.until("work_queue_oldest_age_seconds", age -> age > 0)
                .repeat(10, () -> assertFalse(publishes("jobs")))
                .fired(7, "WorkQueueFull")
                .hold(15)
                .fired(9, "WorkQueueStalled");
        new UserClient(mqtt(), "dying", null, null, 0, "jobs").accepted().close();
        drill.until("work_queue_messages", count -> count == 2);
        try (RawClient worker = RawClient.ofOneConnection("worker", MqttVersion.V5)) {
            worker.connect(mqtt());
            worker.subscribe("$share/q/jobs", QoS.AT_LEAST_ONCE);
            receive(worker, 2);
            drill.until("work_queue_messages", count -> count == 0)
                    .until("work_queue_oldest_age_seconds", age -> age == 0);
        }
        drill.hold(55).fired(55, "QueueReserveInUse").hold(10).quiet(3).verify(folder);
    }

    @Test
    void aSharedHandoverIsStuck() throws Exception {
        start("mqtt.queue.maxMessages=1");
        subscribeAndLeave("leaving", "$share/g/a");
        subscribeAndLeave("staying", "$share/g/a");
        assertTrue(publishes("a"));
        assertTrue(publishes("a"));
        command("", "session delete leaving --yes");
        drill.until("shared_handover_messages", count -> count == 1)
                .hold(30)
                .fired(20, "SharedHandoverStuck");
        try (RawClient member = node.subscriber("$share/g/a")) {
            receive(member, 1);
            drill.until("shared_handover_messages", count -> count == 0)
                    .hold(2)
                    .quiet(2)
                    .verify(folder);
        }
    }

    @Test
    void aSinkFailsFillsAndThenRejectsAMessage() throws Exception {
        AtomicInteger status = new AtomicInteger(503);
        HttpServer target =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        target.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(status.get(), -1);
                    exchange.close();
                });
        target.start();
        try {
            start(
                    "sinks.s.topics=a",
                    "sinks.s.queue.maxMessages=1",
                    "sinks.s.maxRetryDelay=1s",
                    "sinks.s.http.url=http://127.0.0.1:" + target.getAddress().getPort());
            assertTrue(publishes("a"));
            drill.until("sink_failing_queues", count -> count > 0)
                    .until("sink_oldest_age_seconds", age -> age > 0)
                    .hold(20)
                    .fired(15, "SinkDown")
                    .repeat(13, () -> assertFalse(publishes("a")))
                    .fired(7, "SinkDown", "MessagesRefused");
            status.set(400);
            drill.until("sink_dead_letter_queue_messages", count -> count == 1)
                    .until("sink_dead_letters_total", count -> count > 0)
                    .until("sink_oldest_age_seconds", age -> age == 0)
                    .until("sink_failing_queues", count -> count == 0)
                    .hold(55)
                    .fired(45, "SinkMissesMessages", "SinkHasDeadLetters");
            status.set(200);
            command("", "sink dead-letters replay s");
            drill.until("sink_dead_letter_queue_messages", count -> count == 0)
                    .until("sink_waiting_messages", count -> count == 0)
                    .hold(10)
                    .quiet(3)
                    .verify(folder);
        } finally {
            target.stop(0);
        }
    }

    @Test
    void aBridgeIsDownAndThenItsRemoteRejectsAMessage() throws Exception {
        try (ScriptedRemote remote = new ScriptedRemote(MqttVersion.V5)) {
            remote.down = true;
            start(
                    "bridges.b.remotes=127.0.0.1:" + remote.port(),
                    "bridges.b.topics=a out 1",
                    "bridges.b.maxRetryDelay=1s");
            drill.repeat(
                            50,
                            () -> {
                                int attempts = remote.connections.get();
                                drill.until("bridge_failures_total", count -> count > attempts);
                            })
                    .fired(44, "BridgeDown");
            remote.down = false;
            drill.until("bridge_connected", up -> up == 1).hold(2).quiet(2);
            remote.verdict = _ -> ReasonCode.NOT_AUTHORIZED;
            assertTrue(publishes("a"));
            drill.until("bridge_refused_total", count -> count == 1)
                    .hold(55)
                    .fired(55, "BridgeMissesMessages")
                    .hold(10)
                    .quiet(3)
                    .verify(folder);
        }
    }

    @Test
    void theDiskIsFull() throws Exception {
        start(
                "storage.diskFreeMin=" + (folder.toFile().getTotalSpace() >> 20) + "MiB",
                BrokerProcess.REPORT_REJECTIONS);
        try (UserClient client = connect(null, null)) {
            drill.until("disk_full", full -> full == 1)
                    .repeat(20, () -> assertFalse(client.publishes("a", true)))
                    .fired(19, "DiskFull");
        }
        start();
        drill.hold(10).quiet(10).verify(folder);
    }

    @Test
    void aCertificateAndAnApiTokenExpire() throws Exception {
        writeCertificate(30);
        start(
                "listeners.tls.type=mqtts",
                "listeners.tls.bind=127.0.0.1:0",
                "listeners.tls.tls.certificate=" + folder.resolve("server.pem"),
                "listeners.tls.tls.privateKey=" + folder.resolve("server.key"));
        command("", "token issue brief read --ttl 1h");
        command("", "token issue lasting read --ttl 30d");
        drill.hold(2)
                .quiet(2)
                .skip(Duration.ofDays(20))
                .hold(5)
                .fired(5, "CertificateEnds")
                .skip(Duration.ofDays(10).minusMinutes(15))
                .hold(20)
                .fired(20, "CertificateEnds", "ApiTokenExpiring");
        writeCertificate(90);
        command("", "cert reload");
        ok("DELETE tokens/lasting", "");
        drill.hold(2).quiet(2).verify(folder);
    }

    @Test
    void aDailyRevocationListIsNotRenewed() throws Exception {
        X509Bundle ca = writeCertificate(90);
        writeCrl(ca, 1);
        start(
                "listeners.tls.type=mqtts",
                "listeners.tls.bind=127.0.0.1:0",
                "listeners.tls.tls.certificate=" + folder.resolve("server.pem"),
                "listeners.tls.tls.privateKey=" + folder.resolve("server.key"),
                "listeners.tls.tls.clientAuth=required",
                "listeners.tls.tls.clientCa=" + folder.resolve("server.pem"),
                "listeners.tls.tls.clientCrl=" + folder.resolve("ca.crl"));
        drill.skip(Duration.ofHours(21)).hold(2).quiet(2);
        drill.skip(Duration.ofHours(1)).hold(5).fired(5, "CrlExpiring");
        drill.skip(Duration.ofHours(3)).hold(5).fired(5, "CrlExpired");
        writeCrl(ca, 2);
        command("", "cert reload");
        drill.hold(2).quiet(2).verify(folder);
    }

    @Test
    void aFullSinkDropsAMessageAndThenASessionDoes() throws Exception {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start(
                    "mqtt.queue.maxMessages=1",
                    "sinks.s.topics=a",
                    "sinks.s.queue.maxMessages=1",
                    "sinks.s.whenFull=drop",
                    "sinks.s.http.url=http://127.0.0.1:" + target.getLocalPort());
            command("", "sink pause s");
            subscribeAndLeave("billing", "b");
            drill.hold(2).quiet(2);
            assertTrue(publishes("a"));
            assertTrue(publishes("a"));
            drill.until("sink_dropped_total", count -> count == 1)
                    .until("dropped_total", count -> count == 1)
                    .hold(4)
                    .fired(4, "SinkMissesMessages");
            assertTrue(publishes("b"));
            publishes("b");
            drill.hold(4).fired(4, "SinkMissesMessages", "MessagesDropped").verify(folder);
        }
    }

    @Test
    void oneRejectedPublishWarnsWithoutPaging() throws Exception {
        start("mqtt.retained.maxMessages=1", "cluster.shards=1", BrokerProcess.REPORT_REJECTIONS);
        try (UserClient client = connect(null, null)) {
            assertTrue(client.publishes("a", true));
            drill.hold(10).quiet(10);
            assertFalse(client.publishes("b", true));
        }
        drill.hold(2)
                .quiet(2)
                .hold(2)
                .fired(2, "SomeMessagesRefused")
                .hold(10)
                .quiet(9)
                .verify(folder);
    }

    @Test
    void aDeniedPublishWarns() throws Exception {
        start("cluster.shards=1");
        ok("PATCH access", "{'denyByDefault':true}");
        try (UserClient client = connect(null, null)) {
            drill.hold(10).quiet(10);
            assertFalse(client.publishes("typo"));
        }
        drill.hold(5).fired(2, "PublishesDenied").hold(15).quiet(3).verify(folder);
    }

    @Test
    void aSkippedJobIsNoLoss() throws Exception {
        start("workQueues.q.filter=jobs/#");
        ok("POST publish/jobs/large?qos=1", "x".repeat(1_000));
        ok("POST publish/jobs/small?qos=1", "x");
        var smallPackets =
                new ConnectProperties(0, 10, 500, 0, false, true, null, null, UserProperties.NONE);
        try (RawConnection worker = new RawConnection(mqtt(), MqttVersion.V5)) {
            worker.connect(
                    new Connect(MqttVersion.V5, "worker", true, 0, null, null, null, smallPackets));
            worker.send(
                    Subscribe.of(1, "$share/q/jobs/#", SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
            worker.expect(Suback.class);
            assertEquals("jobs/small", worker.expect(Publish.class).message().topic().name());
            drill.until("work_queue_messages", count -> count == 2).hold(5).quiet(5).verify(folder);
        }
    }

    @Test
    void theCanaryFindsAHangingDisk() throws Exception {
        try (HangingDiskNode hanging =
                new HangingDiskNode(
                        folder,
                        "cluster.shards=1",
                        "canary.enabled=true",
                        "canary.interval=100ms",
                        "canary.timeout=500ms")) {
            Drill canary = new Drill(() -> List.of(hanging.httpAddress()));
            Drill.Traffic success = () -> canary.untilRises("canary_seconds_count");
            canary.repeat(5, success).quiet(5);
            hanging.hang();
            canary.until("canary_shards_failing", count -> count == 1)
                    .repeat(20, () -> canary.untilRises("canary_probes_total"))
                    .fired(14, "CanaryFailing");
            hanging.recover();
            canary.until("canary_shards_failing", count -> count == 0)
                    .repeat(3, success)
                    .quiet(3)
                    .verify(folder);
        }
    }

    @Test
    void theStoreLosesItsDirectory() throws Exception {
        start(BrokerProcess.REPORT_REJECTIONS);
        ok("POST publish/a?qos=1&retain=true", "unflushed");
        drill.hold(6).quiet(6);
        Path store =
                FileTree.list(folder).keySet().stream()
                        .filter(file -> file.endsWith("CURRENT"))
                        .findFirst()
                        .orElseThrow()
                        .getParent();
        Path moved = Files.move(store, folder.resolve("unmounted"));
        ctl.expect(1, "", "backup", "flush"); // makes the store create a file
        try (UserClient client = connect(null, null)) {
            assertFalse(client.publishes("a", true));
        }
        drill.until("store_failed", failed -> failed == 1).hold(20).fired(20, "StoreFailed");
        stop();
        Files.move(moved, store);
        start();
        drill.hold(10).quiet(10).verify(folder);
    }

    @Test
    void theHeapIsOverItsLimit() throws Exception {
        byte[][] ballast =
                new byte[(int) (Runtime.getRuntime().maxMemory() / 50 >> 20) + 1][1 << 20];
        start("mqtt.overload.heapPercent=1");
        // The node measures the heap only after a recent collection.
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(4))
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            System.gc();
                            return login(null, null) == ReasonCode.SERVER_BUSY;
                        });
        drill.withOverload()
                .repeat(20, () -> assertEquals(ReasonCode.SERVER_BUSY, login(null, null)))
                .fired(18, "Overloaded");
        Reference.reachabilityFence(ballast);
        start();
        drill.hold(5).quiet(5).verify(folder);
    }

    @Test
    void theDailyBackupIsMissed() throws Exception {
        start();
        ctl.expect("^Backed up", "cluster", "backup", folder.resolve("first.zip").toString());
        start(); // the time survives a restart
        // The rule ignores times up to 0, so the backups are moved forward on the timeline.
        drill.evaluatedEvery(10)
                .skip(Duration.ofMinutes(-1))
                .hold(26 * 60)
                .quiet(26 * 60)
                .hold(50)
                .fired(10, "BackupStale");
        ctl.expect("^Backed up", "cluster", "backup", folder.resolve("second.zip").toString());
        drill.skip(Duration.ofHours(-26)).hold(2).quiet(2).verify(folder);
    }

    private void writeCrl(X509Bundle ca, int days) throws Exception {
        Instant now = Instant.now();
        var signer =
                new JcaContentSignerBuilder("SHA256withECDSA").build(ca.getKeyPair().getPrivate());
        try (var pem = new JcaPEMWriter(Files.newBufferedWriter(folder.resolve("ca.crl")))) {
            pem.writeObject(
                    new JcaX509v2CRLBuilder(ca.getCertificate(), Date.from(now))
                            .setNextUpdate(Date.from(now.plus(Duration.ofDays(days))))
                            .build(signer));
        }
    }

    private X509Bundle writeCertificate(int days) throws Exception {
        X509Bundle bundle =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=server")
                        .notAfter(Instant.now().plus(Duration.ofDays(days)))
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        Files.writeString(folder.resolve("server.pem"), bundle.getCertificatePEM());
        Files.writeString(folder.resolve("server.key"), bundle.getPrivateKeyPEM());
        return bundle;
    }

    private boolean publishes(String topic) throws IOException {
        try (UserClient client = connect(null, null)) {
            return client.publishes(topic);
        }
    }

    private void subscribeAndLeave(String clientId, String filter) throws IOException {
        try (RawClient client = RawClient.durable(clientId, MqttVersion.V5)) {
            client.connect(mqtt());
            client.subscribe(filter, QoS.AT_LEAST_ONCE);
            client.disconnect();
        }
        drill.until("sessions_connected", count -> count == 0);
    }

    private static void receive(RawClient client, int messages) throws IOException {
        for (int i = 0; i < messages; i++) {
            assertTrue(client.poll(UserClient.DEADLINE).isPresent());
        }
    }
}
