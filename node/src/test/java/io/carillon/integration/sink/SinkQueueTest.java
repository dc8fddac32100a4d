package io.carillon.integration.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.carillon.api.v1.AddUserRequest;
import io.carillon.integration.sink.WebService.Post;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.ClientEvent;
import io.carillon.testing.ConnectRefused;
import io.carillon.testing.RawClient;
import io.carillon.testing.RawConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A sink's queues: which messages enter them, what they survive, and what happens when they are
 * full.
 */
@Tag("slow")
final class SinkQueueTest {
    private static final Message MESSAGE = Message.of(Topic.of("a/1"), new byte[] {'x'});

    /** Just above the time for which a nearly full queue delays an acknowledgement. */
    private static final String SHORT_REJECTIONS = "mqtt.publishTimeout=6s";

    @TempDir Path folder;
    @AutoClose private final WebService service = new WebService();
    @AutoClose private SinkNode node;

    SinkQueueTest() throws IOException {}

    private void start(String... more) throws Exception {
        List<String> settings =
                new ArrayList<>(List.of("sinks.s.topics=a/#", "sinks.s.http.url=" + service.url()));
        Stream.of(more)
                .map(each -> each.matches("(auth|listeners|mqtt)\\..*") ? each : "sinks.s." + each)
                .forEach(settings::add);
        restart(settings.toArray(String[]::new));
    }

    private void restart(String... settings) throws Exception {
        if (node != null) {
            node.close();
        }
        node = new SinkNode(folder, "", settings);
    }

    private void pause() {
        node.ctl().expect("paused", "sink", "pause", "s");
    }

    private void resume() {
        node.ctl().expect("is resumed", "sink", "resume", "s");
    }

    @Test
    void messagesAndAPauseOutliveARestart() throws Exception {
        start();
        pause();
        node.publish(
                new Message(
                        Topic.of("a/1"),
                        new byte[] {'0'},
                        MessageProperties.NONE,
                        System.currentTimeMillis() + 1_000),
                QoS.AT_MOST_ONCE,
                false);
        node.publish("a/1", "1");
        start();

        node.ctl().expect("\\$sink/s/0 +test +paused +2", "sink", "show", "s");
        node.ctl().expect("a/1", "queue", "list", "$sink/s/0");
        node.ctl().expect("the sink is paused", "explain", "--client=$sink/s/0", "--topic=a/1");
        await().untilAsserted(
                        () ->
                                assertTrue(
                                        node.metrics()
                                                .matches(
                                                        "(?s).*carillon_sink_waiting_messages\\{[^}]*} 2.*carillon.*")));
        assertEquals(List.of(), service.asked());
        resume();
        assertEquals(List.of("0", "1"), service.bodies(2));
    }

    @Test
    void parallelQueuesShareTheTopicsAndGrowOnceResumed() throws Exception {
        start("parallel=3", "retained=true");
        pause();
        publishToThirtyTopics("1");
        start("parallel=8", "retained=true");
        publishToThirtyTopics("2");

        String shown = node.ctl().run("sink", "show", "s");
        assertEquals(
                3,
                Pattern.compile("\\$sink/s/\\d +test +paused +[1-9]")
                        .matcher(shown)
                        .results()
                        .count(),
                shown);
        assertFalse(shown.contains("$sink/s/+3"), shown);
        resume();
        node.awaitCtl("\\$sink/s/\\+7 +test +passing", "sink", "show", "s");
        publishToThirtyTopics("3");
        node.awaitCtl("passing +0 +90", "sink", "list");
        Map<String, String> byTopic =
                service.taken(90).stream()
                        .collect(
                                Collectors.groupingBy(
                                        post -> post.header("Mqtt-Topic"),
                                        Collectors.mapping(Post::body, Collectors.joining())));
        assertEquals(Collections.nCopies(30, "123"), List.copyOf(byTopic.values()));
    }

    private void publishToThirtyTopics(String payload) throws IOException {
        for (int i = 0; i < 30; i++) {
            node.publish("a/" + i, payload);
        }
    }

    @Test
    void retainedMessagesComeOnceForEachNewFilter() throws Exception {
        restart();
        node.publish(Message.of(Topic.of("a/1"), new byte[] {'a'}), QoS.AT_LEAST_ONCE, true);
        node.publish(Message.of(Topic.of("b/1"), new byte[] {'b'}), QoS.AT_LEAST_ONCE, true);
        start("retained=true", "parallel=2");
        assertEquals("device", service.taken(1).getFirst().header("Mqtt-Client"));
        start("retained=true", "parallel=2", "topics=a/#, b/#");
        assertEquals(List.of("a", "b"), service.bodies(2));

        start("retained=true", "parallel=2", "topics=b/#");
        assertEquals(
                ReasonCode.NO_MATCHING_SUBSCRIBERS,
                node.publish(MESSAGE, QoS.AT_LEAST_ONCE, false));
        node.publish("b/1", "live");
        assertEquals(List.of("a", "b", "live"), service.bodies(3));
    }

    @Test
    void theUserOfAMessageIsKnown() throws Exception {
        Path users = Files.writeString(folder.resolve("users"), "");
        start(
                "http.headers=X-User=${user}",
                "auth.passwords.file=" + users,
                "auth.allowAnonymous=true");
        try (AdminCalls admin = node.admin()) {
            admin.users()
                    .addUser(
                            AddUserRequest.newBuilder()
                                    .setName("anna")
                                    .setPassword(ByteString.copyFromUtf8("secret-enough"))
                                    .build());
        }
        try (RawConnection anna = new RawConnection(node.address(), MqttVersion.V5)) {
            anna.send(
                    new Connect(
                            MqttVersion.V5,
                            "phone",
                            true,
                            0,
                            null,
                            "anna",
                            "secret-enough".getBytes(UTF_8),
                            ConnectProperties.DEFAULT));
            assertEquals(ReasonCode.SUCCESS, anna.expect(Connack.class).reason());
            anna.send(new Publish(MESSAGE, QoS.AT_LEAST_ONCE, false, false, 1));
            assertEquals("anna", service.taken(1).getFirst().header("X-User"));
        }
    }

    @Test
    void aFullQueueAcknowledgesNothingThatItDoesNotHave() throws Exception {
        start("queue.maxMessages=20", BrokerProcess.REPORT_REJECTIONS, SHORT_REJECTIONS);
        pause();
        for (int i = 0; i < 19; i++) {
            node.publish("a/1", "early");
        }
        RawClient held = node.connect("held", MqttVersion.V5);
        held.publish(MESSAGE, QoS.AT_LEAST_ONCE, false);
        node.awaitCtl("paused +20", "sink", "list");
        assertEquals(
                Optional.empty(),
                held.poll(Duration.ofMillis(50)),
                "the last tenth is answered late");

        assertEquals(ReasonCode.QUOTA_EXCEEDED, node.publish(MESSAGE, QoS.AT_LEAST_ONCE, false));
        for (QoS qos : List.of(QoS.AT_LEAST_ONCE, QoS.EXACTLY_ONCE)) {
            RawClient old = RawClient.durable("old", MqttVersion.V3_1_1);
            old.connect(node.address());
            old.connection().send(new Publish(MESSAGE, qos, false, false, 1));
            old.connection().expectClosed();
            old.close();
        }
        node.ctl()
                .expect(
                        7,
                        "publishes are rejected",
                        "explain",
                        "--client=$sink/s/0",
                        "--topic=a/1");

        resume();
        assertEquals(
                ReasonCode.SUCCESS,
                ((ClientEvent.Completed) held.poll(Server.PATIENCE).orElseThrow()).reason());
        node.awaitCtl("forwarded +20(?s).*rejected when full +3", "sink", "show", "s");
        node.publish("a/1", "late");
        assertEquals("late", service.bodies(21).getLast());
    }

    @Test
    void aSinkThatDropsCountsWhatItMisses() throws Exception {
        start("queue.maxMessages=2", "whenFull=drop");
        pause();
        for (int i = 0; i < 5; i++) {
            node.publish("a/1", "" + i);
        }
        resume();

        node.awaitCtl("forwarded +2(?s).*dropped when full +3", "sink", "show", "s");
        assertEquals(List.of("0", "1"), service.bodies(2));
    }

    @Test
    void theQueueOfARemovedSinkHoldsNobodyBackAndCanBeDeleted() throws Exception {
        start();
        restart("mqtt.queue.maxMessages=2");
        for (int i = 0; i < 5; i++) {
            node.publish("a/1", "" + i);
        }

        node.ctl().expect("s +not configured +2 .*session delete", "sink", "list");
        node.ctl().expect("with 2 messages", "session", "delete", "$sink/s/0", "--yes");
        node.ctl().expect("No sinks", "sink", "list");
    }

    @Test
    void aPurgedQueueGoesOn() throws Exception {
        start();
        pause();
        node.publish("a/1", "purged");
        node.ctl().expect("1", "queue", "purge", "$sink/s/0", "--yes");
        node.publish("a/1", "kept");
        resume();
        node.awaitCtl("passing +0 +1", "sink", "list");
        node.publish("a/1", "anew");

        assertEquals(List.of("kept", "anew"), service.bodies(2));
    }

    @Test
    void noClientCanHaveTheIdOfAQueue() throws Exception {
        start();
        assertThrows(ConnectRefused.class, () -> node.connect("$sink/s/0", MqttVersion.V5));
    }

    @Test
    void subscribersGetAMessageOnceThatAFullSinkRefusedSeveralTimes() throws Exception {
        start("queue.maxMessages=1", SHORT_REJECTIONS);
        pause();
        node.publish("a/1", "filler");
        RawClient reader = node.connect("reader", MqttVersion.V5);
        reader.subscribe("a/#", QoS.AT_MOST_ONCE);
        try (RawClient device = RawClient.durable("till", MqttVersion.V3_1_1)) {
            for (int attempt = 0; attempt < 3; attempt++) {
                device.connect(node.address());
                device.connection()
                        .send(new Publish(MESSAGE, QoS.EXACTLY_ONCE, false, attempt > 0, 1));
                device.connection().expectClosed();
            }
            resume();
            node.awaitCtl("passing +0 +1", "sink", "list");
            device.connect(node.address());
            device.connection().send(new Publish(MESSAGE, QoS.EXACTLY_ONCE, false, true, 1));
            device.connection().expect(Pubrec.class);
        }
        node.awaitCtl("passing +0 +2", "sink", "list");
        node.publish("a/1", "end");

        assertEquals(List.of("filler", "x", "end"), service.bodies(3));
        for (String expected : List.of("x", "end")) {
            assertEquals(
                    expected,
                    new String(
                            reader.connection().expect(Publish.class).message().payload(), UTF_8));
        }
    }

    @Test
    void internalQueuesAreNoOfflineClientsAndCannotBeDeleted() throws Exception {
        restart(
                "sinks.s.topics=a/#",
                "sinks.s.http.url=" + service.url(),
                "bridges.b.remotes=127.0.0.1:" + service.port(),
                "bridges.b.topics=b/# out 1");
        pause();
        node.publish("a/1", "skipped");
        node.ctl().run("sink", "skip", "s");
        node.awaitCtl(
                "(?s)bridge/b +internal.*sink/s/0 +internal.*dead-letters-\\d+ +internal",
                "session",
                "list");

        assertFalse(node.ctl().run("session", "list", "--state=away").contains("$"));
        assertFalse(
                node.ctl().run("session", "list", "--state=away", "--sort=bytes").contains("$"));
        for (MatchResult id :
                Pattern.compile("\\$(sink/s|bridge)/\\S+")
                        .matcher(node.ctl().run("session", "list"))
                        .results()
                        .toList()) {
            node.ctl().expect(1, "is an internal queue", "session", "delete", id.group(), "--yes");
            node.ctl().expect(1, "is an internal queue", "session", "give", id.group(), "anna");
        }
    }
}
