package io.carillon.admin.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.RawClient;
import io.carillon.testing.RawConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bridge whose messages one of its brokers rejects. */
@Tag("slow")
final class BridgeDeadLettersTest {
    @TempDir Path directory;
    private ScriptedRemote remote;
    private HttpNode node;
    private Carillonctl ctl;

    private void start(MqttVersion version, String... more) throws Exception {
        remote = new ScriptedRemote(version);
        start(remote.port(), version, more);
    }

    private void start(int port, MqttVersion version, String... more) throws Exception {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.addAll(
                List.of(
                        "bridges.b.remotes=127.0.0.1:" + port,
                        "bridges.b.topics=out/# out 2,in/# in 2",
                        "bridges.b.maxRetryDelay=1s",
                        "bridges.b.protocol=" + (version.hasProperties() ? "5" : "3.1.1")));
        node = new HttpNode(directory.resolve("data"), settings.toArray(String[]::new));
        ctl =
                new Carillonctl(
                        "127.0.0.1:" + node.broker().adminAddress().orElseThrow().getPort(),
                        directory);
        awaitOutput("\\d +connected", "bridge list");
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
        if (remote != null) {
            remote.close();
        }
    }

    private void run(int exit, String pattern, String command) {
        ctl.expect(exit, pattern, command.split(" "));
    }

    private static void eventually(Runnable check) {
        await().pollInSameThread().atMost(RawConnection.DEADLINE).untilAsserted(check::run);
    }

    private void awaitOutput(String pattern, String command) {
        eventually(() -> run(0, pattern, command));
    }

    private void awaitAccepted(String... payloads) {
        eventually(() -> assertEquals(List.of(payloads), remote.accepted));
    }

    private void publish(int qos, String... payloads) throws IOException {
        for (String payload : payloads) {
            assertEquals(200, node.send("POST /api/v1/publish/out/a?qos=" + qos, payload).status());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "V5, NOT_AUTHORIZED, 1",
        "V5, NOT_AUTHORIZED, 2",
        "V5, QUOTA_EXCEEDED, 1",
        "V5, IMPLEMENTATION_SPECIFIC_ERROR, 2",
        "V5, PACKET_TOO_LARGE, 1",
        "V3_1_1, NOT_AUTHORIZED, 1"
    })
    void aRejectedMessageBecomesADeadLetter(MqttVersion version, ReasonCode reason, int qos)
            throws Exception {
        start(version);
        remote.verdict = payload -> payload.equals("bad") ? reason : ReasonCode.SUCCESS;
        publish(qos, "bad", "1", "2");
        awaitAccepted("1", "2");
        awaitOutput("0-0 .*out/a", "bridge dead-letters list b");

        remote.verdict = _ -> ReasonCode.SUCCESS;
        run(0, "Replayed 1", "bridge dead-letters replay b");
        awaitAccepted("1", "2", "bad");
    }

    @ParameterizedTest
    @CsvSource({"V5", "V3_1_1"})
    void aFullRemoteCausesOnlyRetriesUntilAMessageIsSkipped(MqttVersion version) throws Exception {
        start(version);
        remote.verdict = _ -> ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR;
        publish(1, "1", "2");
        eventually(() -> assertFalse(remote.rejections.get() < 9));
        run(0, "Skipped 1", "bridge skip b");
        run(0, "skipped by an operator", "bridge dead-letters show b 0-0");
        remote.verdict = _ -> ReasonCode.SUCCESS;
        awaitAccepted("2");
        run(0, "Deleted 1", "bridge dead-letters purge b --yes");
    }

    @Test
    void aFullDeadLetterQueueLosesNothing() throws Exception {
        start(MqttVersion.V5, "bridges.b.queue.maxMessages=1");
        publish(1, "x".repeat(2_000));
        awaitOutput("Maximum Packet Size", "bridge dead-letters show b 0-0");
        publish(1, "y".repeat(2_000));
        awaitOutput("dead-letter queue is full", "bridge list");
        run(0, "Replayed 1", "bridge dead-letters replay b");
        awaitOutput("yyy", "bridge dead-letters show b 0-1");
        run(0, "xxx", "queue list --payloads $bridge/b");
    }

    @Test
    void aRemoteCarillonDistinguishesADropFromAFullWorkQueue() throws Exception {
        try (HttpNode other =
                new HttpNode(
                        directory.resolve("other"),
                        "mqtt.queue.maxMessages=1",
                        "workQueues.q.filter=out/job",
                        "workQueues.q.maxMessages=1")) {
            other.send(
                    "POST /api/v1/ClientService/AddSubscription",
                    "{\"clientId\": \"offline\", \"filter\": \"out/a\"}",
                    "Content-Type: application/json");
            start(other.broker().address("tcp").getPort(), MqttVersion.V5);
            publish(1, "1", "2");
            awaitOutput(" 2 +0 +0 +0", "bridge list");
            run(0, "", "publish --qos=2 out/job 1");
            run(0, "", "publish --qos=2 out/job 2");
            awaitOutput("retrying a message", "bridge list");
            other.send("DELETE /api/v1/queues/%24queue%2Fq", "");
            awaitOutput(" 4 +0 +0 +0", "bridge list");
        }
    }

    @Test
    void incomingPoisonIsStoredAndBlocksNothing() throws Exception {
        start(MqttVersion.V3_1_1, "mqtt.maxTopicLevels=8", "mqtt.maxPacketSize=64KiB");
        try (RawClient subscriber = node.subscriber("in/#")) {
            remote.send(incoming("in/2/3/4/5/6/7/8/9", 1, 1));
            remote.send(incoming("in/large", 100_000, 2));
            remote.send(new byte[] {0x32, 5, 0, 1, '#', 0, 3});
            remote.send(incoming("in/good", 1, 4));
            assertEquals(
                    "in/good",
                    subscriber.connection().expect(Publish.class).message().topic().name());
        }
        eventually(() -> assertEquals(4, remote.acknowledgements.size()));
        run(0, "Replayed 0", "bridge dead-letters replay b");
        run(1, "came from the remote broker", "bridge dead-letters replay b 0-0");
        run(0, "Deleted 3", "bridge dead-letters purge b --yes");
    }

    private static Publish incoming(String topic, int bytes, int id) {
        return new Publish(
                Message.of(Topic.of(topic), new byte[bytes]), QoS.AT_LEAST_ONCE, false, false, id);
    }
}
