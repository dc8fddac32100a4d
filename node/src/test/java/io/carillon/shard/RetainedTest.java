package io.carillon.shard;

import static io.carillon.shard.TestClient.Options.DURABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.session.QueueLimits;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.store.Spaces;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retained messages: set, replaced, cleared, expired, limited, looked up and delivered. */
class RetainedTest {
    private TestNode node = TestNode.start();

    @AfterEach
    void nothingFailedOnALoop() {
        node.assertHealthy();
    }

    private List<String> find(String filter) {
        List<String> found = new ArrayList<>();
        RetainedQuery[] next = {node.shards.retained(TopicFilter.of(filter))};
        while (next[0] != null) {
            RetainedQuery query = next[0];
            next[0] = null;
            node.shards.read(
                    query,
                    page -> {
                        page.rows()
                                .forEach(
                                        row ->
                                                found.add(
                                                        row.message().topic()
                                                                + "="
                                                                + new String(
                                                                        row.message().payload(),
                                                                        StandardCharsets.UTF_8)));
                        next[0] = page.next();
                    });
            node.run();
        }
        return found.stream().sorted().toList();
    }

    /** [MQTT-3.3.1-5] [MQTT3-3.3.1-5] */
    @Test
    void theNewestMessageOfATopicIsRetainedOnceItIsStored() {
        TestNode.TestReceipt receipt = node.publishRetained("a", "1", QoS.AT_LEAST_ONCE);
        node.runWithoutSync();
        assertNull(receipt.outcome());
        node.run();
        assertEquals(ReasonCode.SUCCESS, receipt.outcome());
        node.publishRetained("a", "2", QoS.AT_MOST_ONCE);
        node.publish("a", "not retained", QoS.AT_LEAST_ONCE);
        node.run();
        node = node.crash();
        assertEquals(List.of("a=2"), find("a"));
        assertEquals(1, node.metrics.retainedMessages.get());
        assertEquals(2, node.metrics.retainedBytes.get());
    }

    /** [MQTT-3.3.1-6] [MQTT-3.3.1-7] [MQTT3-3.3.1-10] [MQTT3-3.3.1-11] */
    @Test
    void anEmptyMessageClearsItsTopic() {
        node.publishRetained("a", "1", QoS.AT_LEAST_ONCE);
        node.publishRetained("a", "", QoS.AT_LEAST_ONCE);
        node.publishRetained("never", "", QoS.AT_LEAST_ONCE);
        assertEquals(List.of(), find("#"));
        node.assertEmptyStore();
    }

    @Test
    void whatExpiresIsNeitherFoundNorKept() {
        expiring("a", "1", 5_000);
        expiring("b", "1", 5_000);
        expiring("b", "2", 60_000);
        assertEquals(List.of("a=1", "b=2"), find("#"));
        node.clock.advanceMillis(5_000);
        assertEquals(List.of("b=2"), find("#"));
        node.advanceSeconds(2);
        assertEquals(1, node.metrics.retainedMessages.get());
        node = node.crash();
        node.advanceSeconds(60);
        node.assertEmptyStore();
    }

    @Test
    void aMessageThatReplacesAnExpiredOneInTheSameTurnStays() {
        node = TestNode.start(1, TestNode.SETTINGS);
        expiring("a", "1", 900);
        node.run();
        node.clock.advanceMillis(1_000);
        node.publishRetained("a", "2", QoS.AT_LEAST_ONCE);
        node.advanceSeconds(3);
        assertEquals(List.of("a=2"), find("a"));
    }

    private void expiring(String topic, String payload, long millis) {
        Message message =
                new Message(
                        Topic.of(topic),
                        payload.getBytes(StandardCharsets.UTF_8),
                        MessageProperties.NONE,
                        node.clock.millis() + millis);
        node.publish(new Publication(message, QoS.AT_LEAST_ONCE, true, "p"));
    }

    @Test
    void aFullStoreRejectsFurtherTopicsButTakesReplacementsUpToTwiceItsLimit() {
        ShardSettings settings =
                TestSettings.of(TestNode.SETTINGS.queue(), true, 10_000, 3, 20, 1_000);
        node = TestNode.start(1, settings);
        assertEquals(ReasonCode.SUCCESS, retain("a", "12345"));
        assertEquals(ReasonCode.SUCCESS, retain("b", "12345"));
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, retain("c", "1234567890"));
        assertEquals(ReasonCode.SUCCESS, retain("c", "1"));
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, retain("d", "1"));
        assertEquals(ReasonCode.SUCCESS, retain("a", "123456789012345"));
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, retain("a", "1".repeat(40)));
        assertEquals(ReasonCode.SUCCESS, retain("a", "54321"));
        assertEquals(ReasonCode.SUCCESS, retain("b", ""));
        assertEquals(ReasonCode.SUCCESS, retain("d", "1"));
        assertEquals(List.of("a=54321", "c=1", "d=1"), find("#"));
    }

    /** The limits apply to the whole cluster. */
    @Test
    void aNodeHasTheShareOfTheShardsThatItLeads() {
        ShardSettings settings =
                TestSettings.of(TestNode.SETTINGS.queue(), true, 10_000, 6, 1_000, 1_000);
        node = TestNode.start(4, settings);
        node.metrics.shardsLed.addAndGet(-2); // other nodes lead these shards
        assertEquals(ReasonCode.SUCCESS, retain("a", "1"));
        assertEquals(ReasonCode.SUCCESS, retain("b", "1"));
        assertEquals(ReasonCode.SUCCESS, retain("c", "1"));
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, retain("d", "1"));
        node.metrics.shardsLed.addAndGet(2); // the shards return
        assertEquals(ReasonCode.SUCCESS, retain("d", "1"));
    }

    private ReasonCode retain(String topic, String payload) {
        TestNode.TestReceipt receipt = node.publishRetained(topic, payload, QoS.AT_LEAST_ONCE);
        node.run();
        return receipt.outcome();
    }

    @Test
    void aLookUpGoesShardByShardAndPageByPage() {
        ShardSettings settings =
                TestSettings.of(TestNode.SETTINGS.queue(), true, 10_000, 10_000, 1 << 20, 100_000);
        node = TestNode.start(4, settings);
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) {
            node.publishRetained("t/" + i, "" + i, QoS.AT_LEAST_ONCE);
            all.add("t/" + i + "=" + i);
        }
        assertEquals(all.stream().sorted().toList(), find("t/+"));
        assertEquals(List.of("t/77=77"), find("t/77"));
        assertEquals(List.of(), find("t"));
    }

    /** [MQTT-3.3.1-8] [MQTT-3.3.1-9] [MQTT-3.8.4-4] [MQTT3-3.3.1-6] [MQTT3-3.3.1-8] */
    @Test
    void aNewSubscriptionGetsWhatIsRetained() {
        node.publishRetained("a/1", "x", QoS.AT_LEAST_ONCE);
        node.publishRetained("a/2", "y", QoS.EXACTLY_ONCE);
        TestClient client = TestClient.durable(node, "c");
        client.send(subscription("a/+", RetainHandling.ALWAYS));
        List<String> got = client.takeAndAcknowledge();
        assertEquals("suback #1 [GRANTED_QOS_1]", got.getFirst());
        assertEquals(
                List.of("publish a/1=x q1 retain id7", "publish a/2=y q1 retain id7"),
                got.stream().skip(1).map(text -> text.replaceAll(" #\\d", "")).sorted().toList());
        client.send(subscription("a/+", RetainHandling.ALWAYS));
        assertEquals(3, client.takeAndAcknowledge().size());
        client.endSession();
        assertTrue(node.rows(Spaces.QUEUES).isEmpty());
    }

    /** [MQTT-3.3.1-10] [MQTT-3.3.1-11] */
    @Test
    void retainHandlingSaysWhetherItComes() {
        node.publishRetained("a", "x", QoS.AT_LEAST_ONCE);
        TestClient client = TestClient.durable(node, "c");
        client.send(subscription("a", RetainHandling.NEVER));
        assertEquals(1, client.takeAndAcknowledge().size());
        client.send(subscription("a", RetainHandling.IF_NEW));
        assertEquals(1, client.takeAndAcknowledge().size());
        client.unsubscribe("a");
        client.send(subscription("a", RetainHandling.IF_NEW));
        assertEquals(3, client.takeAndAcknowledge().size());
        client.send(subscription("$share/g/a", RetainHandling.ALWAYS));
        assertEquals(1, client.takeAndAcknowledge().size());
    }

    private static Subscription subscription(String filter, RetainHandling handling) {
        return new Subscription(
                TopicFilter.of(filter),
                new SubscriptionOptions(QoS.AT_LEAST_ONCE, false, false, handling),
                7);
    }

    /** A replay that exceeds the queue's limit still arrives, as fast as the client consumes it. */
    @Test
    void retainedMessagesComeAsThereIsRoom() {
        QueueLimits small = new QueueLimits(20, 1_000, true, 4);
        node = TestNode.start(2, TestSettings.of(small, true, 10_000, 10_000, 1 << 20, 1_000));
        for (int i = 0; i < 700; i++) {
            node.publishRetained("t/" + i, "x", i % 2 == 0 ? QoS.AT_LEAST_ONCE : QoS.AT_MOST_ONCE);
        }
        TestClient client = TestClient.durable(node, "c");
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        assertEquals(701, client.takeAndAcknowledge().size());
        assertEquals(0, node.metrics.queueFull.sum());
    }

    /** The client subscribes and disconnects, like {@code mosquitto_sub -E}. */
    @Test
    void retainedMessagesWaitForWhoLeaves() {
        subscribedToMany().vanish();
        List<String> got = TestClient.durable(node, "c").takeAndAcknowledge();
        assertEquals(350, got.stream().distinct().count());
        assertEquals(350, got.size());
    }

    /** [MQTT-3.10.4-2] [MQTT3-3.10.4-2] */
    @Test
    void unsubscribingEndsTheReplay() {
        TestClient client = subscribedToMany();
        client.unsubscribe("#");
        assertTrue(client.takeAndAcknowledge().size() < 30);
        client.send(TestClient.subscription("t/1", QoS.EXACTLY_ONCE));
        assertEquals(2, client.takeAndAcknowledge().size());
    }

    @Test
    void subscribingAgainReplaysEachOnceMore() {
        TestClient client = subscribedToMany();
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        assertTrue(client.takeAndAcknowledge().size() < 350 + 30);
    }

    /** A restarted application has forgotten what it received before. */
    @Test
    void subscribingAgainReplaysWhatWasDeliveredMeanwhile() {
        TestClient before = subscribedToMany();
        node.publishRetained("t/new", "x", QoS.AT_MOST_ONCE);
        before.vanish();
        TestClient client = TestClient.durable(node, "c");
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        assertEquals(
                List.of("publish t/new=x q0", "publish t/new=x q0 retain"),
                client.takeAndAcknowledge().stream().filter(it -> it.contains("t/new")).toList());
    }

    /** The client's next SUBSCRIBE would replay nothing, since the subscription exists. */
    @Test
    void retainedMessagesWaitForWhoLeavesBeforeHisAnswer() {
        node.publishRetained("a", "x", QoS.AT_LEAST_ONCE);
        TestClient client = TestClient.durable(node, "c");
        client.send(subscription("a", RetainHandling.IF_NEW));
        client.vanish();
        List<String> got = TestClient.durable(node, "c").takeAndAcknowledge();
        assertEquals(List.of("publish a=x q1 #1 retain id7"), got);
    }

    /** Returns a client whose replay exceeds its queue, and is partly queued. */
    private TestClient subscribedToMany() {
        QueueLimits small = new QueueLimits(20, 1_000, true, 4);
        node = TestNode.start(2, TestSettings.of(small, true, 10_000, 10_000, 1 << 20, 1_000));
        for (int i = 0; i < 350; i++) {
            node.publishRetained("t/" + i, "x", QoS.AT_LEAST_ONCE);
        }
        TestClient client = TestClient.durable(node, "c");
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        node.run();
        return client;
    }

    /** A retained message that was read before its replacement was stored must not follow it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3_000})
    void anOldMessageDoesNotFollowTheOneThatReplacedIt(int others) {
        String id = onLoop("c", 0);
        String topic = onLoop("t", 1);
        node.publishRetained(topic, "old", QoS.AT_LEAST_ONCE);
        TestClient client = TestClient.durable(node, id);
        node.run();
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        while (node.loops.get(1).pending() == 0) { // the retained look-up runs on loop 1
            node.loops.get(0).runTurn();
            node.committer.runTurn();
        }
        node.publishRetained(topic, "new", QoS.AT_LEAST_ONCE);
        for (int i = 0; i < others; i++) {
            node.publishRetained("others/" + i, "x", QoS.AT_MOST_ONCE);
        }
        node.loops.get(0).runUntilIdle();
        List<String> got = client.takeAndAcknowledge();
        assertEquals(
                List.of("publish " + topic + "=new q1"),
                got.stream()
                        .filter(text -> text.startsWith("publish " + topic + "="))
                        .map(text -> text.replaceAll(" (#\\d+|retain)", ""))
                        .distinct()
                        .toList());
    }

    /** Returns a name whose shard runs on that loop. */
    private String onLoop(String prefix, int loop) {
        return IntStream.range(0, 100)
                .mapToObj(i -> prefix + i)
                .filter(name -> node.shards.number(name) % 2 == loop)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void disconnectingEndsTheReplay() {
        for (int i = 0; i < 50; i++) {
            node.publishRetained("t/" + i, "x", QoS.AT_LEAST_ONCE);
        }
        TestClient client = TestClient.durable(node, "c");
        client.send(TestClient.subscription("#", QoS.EXACTLY_ONCE));
        client.vanish();
        TestClient.connect(node, "c", DURABLE.clean()).endSession();
        assertTrue(node.rows(Spaces.QUEUES).isEmpty());
    }

    @Test
    void aSlowClientLearnsOfADeletionUnlessANewValueFollowedIt() {
        TestClient client = TestClient.durable(node, "c").subscribe("kept/#", QoS.AT_LEAST_ONCE);
        client.channel.congested = true;
        node.publishRetained("kept/0", "old", QoS.AT_MOST_ONCE);
        node.publishRetained("kept/0", "", QoS.AT_MOST_ONCE);
        node.publishRetained("kept/1", "", QoS.AT_MOST_ONCE);
        node.publishRetained("kept/1", "new", QoS.AT_MOST_ONCE);
        assertEquals(List.of(), client.take());
        client.channel.congested = false;
        node.shards.execute("c", client.channel.attachment(), SessionCommand.WRITABLE);
        assertEquals(List.of("kept/0=", "kept/1=new"), client.takeMessages());
    }

    /** Without the flag, the value's late live copy would look like a duplicate at QoS 2. */
    @Test
    void theCurrentValueAfterADroppedUpdateIsMarkedAsRetained() {
        node =
                TestNode.start(
                        2,
                        TestSettings.of(
                                new QueueLimits(1, 1 << 20, false, 10),
                                true,
                                100,
                                100,
                                1 << 20,
                                100_000));
        TestClient client = TestClient.durable(node, "c").subscribe("kept", QoS.AT_LEAST_ONCE);
        node.publishRetained("kept", "queued", QoS.AT_LEAST_ONCE);
        node.publishRetained("kept", "dropped", QoS.AT_LEAST_ONCE);
        assertEquals(List.of("publish kept=queued q1 #1"), client.take());

        client.send(new Puback(1));

        assertEquals(List.of("publish kept=dropped q1 #2 retain"), client.take());
    }

    /** A slow subscriber gets the values that it missed, singly or by a full replay. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 1_025})
    void aSlowClientGetsWhatItHasMissed(int count) {
        ShardSettings own = TestNode.SETTINGS;
        node =
                TestNode.start(
                        2, TestSettings.of(own.queue(), true, 10_000, 10_000, 1 << 20, 100_000));
        node.publishRetained("kept/0", "old", QoS.AT_MOST_ONCE);
        TestClient client = TestClient.durable(node, "c").subscribe("kept/#", QoS.AT_LEAST_ONCE);
        assertEquals(List.of("publish kept/0=old q0 retain"), client.take());
        client.channel.congested = true;
        for (int i = 0; i < count; i++) {
            node.publishRetained("kept/" + i, "new", QoS.AT_MOST_ONCE);
        }
        assertEquals(List.of(), client.take());
        client.channel.congested = false;
        node.shards.execute("c", client.channel.attachment(), SessionCommand.WRITABLE);
        String flag = count > 1_024 ? " retain" : "";
        assertEquals(
                IntStream.range(0, count)
                        .mapToObj(i -> "publish kept/" + i + "=new q0" + flag)
                        .sorted()
                        .toList(),
                client.take().stream().sorted().toList());
    }
}
