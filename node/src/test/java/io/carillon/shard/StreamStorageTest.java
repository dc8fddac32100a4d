package io.carillon.shard;

import static io.carillon.shard.TestStream.payloads;
import static io.carillon.shard.TestStream.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.admin.stream.StreamSize;
import io.carillon.budget.DiskBudget;
import io.carillon.budget.Volume;
import io.carillon.loop.GuardedClock;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Principal;
import io.carillon.record.PublishSequence;
import io.carillon.shard.api.Publication;
import io.carillon.shard.store.Spaces;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamRead;
import io.carillon.stream.StreamSpec;
import io.carillon.stream.StreamStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StreamStorageTest {

    private final TestStream stream = new TestStream(4);

    @AfterEach
    void noTaskFailed() {
        stream.node.assertHealthy();
    }

    @Test
    void anEmptiedPartitionForgetsAClockThatWasAhead() {
        stream.node.wall.setAhead(Duration.ofDays(365));
        stream.publish("dev/1", "early");
        stream.node.wall.setAhead(Duration.ZERO);
        stream.erase("#", false);
        stream.publish("dev/1", "right");

        assertEquals(
                stream.node.clock.millis(), stream.entries(query("#")).getFirst().arrivalMillis());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3_600_000})
    void timesFromAClockThatWasAheadReturnToThePresent(long ageMillisMax) {
        stream.limit(ageMillisMax, 1 << 30, 0);
        stream.publish("dev/0/data", "before");
        setClock(Duration.ofDays(365));
        burst(5_000, 1);
        setClock(Duration.ZERO);
        stream.node = stream.node.crash();
        stream.publish("dev/0/data", "after");

        long now = stream.node.clock.millis();
        assertEquals(
                List.of("after"),
                payloads(stream.entries(query("#").between(now, Long.MAX_VALUE))));
        assertEquals(ageMillisMax == 0 ? 5_002 : 5_001, stream.read("dev/0/data").size());
        stream.limit(1_000, 1 << 30, 0);
        setClock(Duration.ZERO);
        assertEquals(0, stream.rows("il"));
    }

    @Test
    void aClockThatIsBehindChangesNoStoredTime() {
        stream.limit(3_600_000, 1 << 30, 0);
        stream.publish("dev/1", "a");
        List<StreamEntry> before = stream.entries(query("#"));
        setClock(Duration.ofDays(-365));
        setClock(Duration.ZERO);
        assertEquals(before, stream.entries(query("#")));
    }

    /** Sets the wall clock ahead, and waits until the node trusts the new time. */
    private void setClock(Duration ahead) {
        stream.node.wall.setAhead(ahead);
        stream.node.advanceSeconds((int) GuardedClock.STEADY.toSeconds() + 30);
    }

    @Test
    void aMessageIsNeitherAcknowledgedNorReadBeforeItsCommit() {
        Message message =
                new Message(
                        Topic.of("dev/1"),
                        new byte[] {7},
                        MessageProperties.ofChecked(new byte[] {1, 1}),
                        Message.NEVER);
        var receipt =
                stream.node.publish(
                        new Publication(
                                message,
                                QoS.AT_LEAST_ONCE,
                                true,
                                "c",
                                0,
                                null,
                                Principal.user("u"),
                                Publication.Source.PUBLISHER));
        var page = stream.catalog.store().read(query("#"));
        stream.node.runWithoutSync();
        assertNull(receipt.outcome());
        assertFalse(page.isDone());

        stream.node.run();
        stream.node = stream.node.crash();

        assertEquals(ReasonCode.SUCCESS, receipt.outcome());
        assertEquals(
                List.of(
                        new StreamEntry(
                                TestStream.ID.partitionOf("dev/1"),
                                0,
                                TestNode.START_MILLIS,
                                message,
                                QoS.AT_LEAST_ONCE,
                                true,
                                "c",
                                "u")),
                stream.entries(query("#")));
    }

    @Test
    void eachStreamStoresARepeatedMessageOnce() {
        StreamId other = new StreamId("other", 0, 6, false, 0);
        stream.catalog.replace(
                List.of(
                        stream.catalog.all().getFirst(),
                        new StreamSpec(
                                StreamLayout.initial(other),
                                "#",
                                List.of("#"),
                                0,
                                1 << 20,
                                0,
                                false)),
                Map.of());
        for (int i = 0; i < 2; i++) {
            stream.node.publish(
                    TestNode.publication("dev/1", "a", QoS.EXACTLY_ONCE, false)
                            .with(new PublishSequence(5, 1, true)));
            stream.node.run();
            stream.node = stream.node.crash();
        }

        assertEquals(List.of("a"), stream.read("#"));
        assertEquals(
                1,
                stream.entries(StreamRead.of(StreamLayout.initial(other), TopicFilter.of("#")))
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "50, 500", "3, 20000", "5000, 500"})
    void theNewestMessagesOfTheWholeStreamFillMaxBytes(int topics, int size) {
        int max = 200_000;
        stream.limit(0, max, 0);
        long[] start = stream.position(StreamStore.EARLIEST);
        int count = 10 * max / size;
        for (int i = 0; i < count; i++) {
            stream.publish("dev/" + (i < count / 2 ? i : i % topics), i + " ".repeat(size));
            assertTrue(stream.bytes() < 2 * max);
        }
        stream.node.advanceSeconds(2);

        List<String> kept = stream.read("#");
        assertEquals(
                IntStream.range(count - kept.size(), count).mapToObj(String::valueOf).toList(),
                kept);
        assertTrue(stream.bytes() <= max && stream.bytes() > max - 2 * size, "" + stream.bytes());
        assertTrue(stream.rows("il") <= 2L * kept.size());
        assertEquals(count - kept.size(), stream.page(query("#").at(start)).overtaken());
    }

    @Test
    void readersOfALargeMessageShareItsPayload() {
        stream.publish("dev/1", "a".repeat(100_000));
        stream.publish("dev/1", "b".repeat(100_000));
        List<StreamEntry> first = stream.entries(query("#"));
        List<StreamEntry> second = stream.entries(query("dev/1"));
        assertEquals(first, second);
        assertSame(first.getLast().message().payload(), second.getLast().message().payload());
    }

    @Test
    void aLoweredLimitAppliesWithoutTraffic() {
        burst(30_000, 100);
        stream.node.advanceSeconds(2);
        stream.publish("dev/large", "x".repeat(5_000));
        stream.node.advanceSeconds(2);
        stream.limit(0, 1_024, 0);
        stream.node.advanceSeconds(2);

        assertEquals(List.of("x".repeat(5_000)), stream.read("#"));
    }

    @Test
    void ageAndMessageExpiryApply() {
        stream.limit(10_000, 1 << 20, 0);
        stream.publish("dev/1", "a");
        Message expiring =
                new Message(
                        Topic.of("dev/1"),
                        new byte[] {'b'},
                        MessageProperties.NONE,
                        TestNode.START_MILLIS + 3_000);
        stream.node.publish(new Publication(expiring, QoS.AT_LEAST_ONCE, false, null));
        assertEquals(List.of("a", "b"), stream.read("#"));
        stream.node.advanceSeconds(5);
        stream.publish("dev/1", "c");
        assertEquals(List.of("a", "c"), stream.read("#"));
        stream.node.advanceSeconds(5);
        assertEquals(List.of("c"), stream.read("dev/1"));
        stream.node.advanceSeconds(7);
        assertEquals(0, stream.rows("il"));
    }

    @Test
    void displacedMessagesDoNotPushOutAQuietTopic() {
        stream.limit(0, 10_000, 2);
        stream.publish("dev/quiet", "q");
        burst(10_000, 1);
        stream.node.advanceSeconds(3);

        assertEquals(List.of("q"), stream.read("dev/quiet"));
        assertEquals(List.of("9998", "9999"), stream.read("dev/0/data"));
        assertTrue(stream.rows("iln") <= 8);
    }

    @Test
    void onlyAnExplicitDeletionDropsData() {
        stream.limit(60_000, 1 << 20, 1);
        stream.publish("dev/1", "a");
        stream.node.advanceSeconds(3);
        stream.catalog.replace(List.of(), Map.of());
        stream.node.advanceSeconds(120);
        assertEquals(List.of("a"), stream.read("#"));
        assertFalse(Spaces.isEmpty(stream.node.memory));
        var waiting = stream.catalog.store().read(query("dev/2").waiting(60_000));
        stream.node.run();

        StreamId again = new StreamId("s", 9, 6, false, 0);
        stream.catalog.replace(
                List.of(
                        new StreamSpec(
                                StreamLayout.initial(again),
                                "#",
                                List.of("#"),
                                0,
                                1 << 20,
                                0,
                                false)),
                Map.of("s", 9L));

        assertEquals(
                List.of(),
                stream.entries(StreamRead.of(StreamLayout.initial(again), TopicFilter.of("#"))));
        stream.node.advanceSeconds(3);
        assertEquals(0, stream.rows("ciln"));
        assertTrue(waiting.isDone());
    }

    @Test
    void historyCountsAgainstTheDiskBudget() {
        DiskBudget budget = stream.node.shards.diskSpace().budget();
        budget.setVolume(Volume.of(100_000, 1L << 40, 0, 1 << 30));
        burst(1_000, 50);
        stream.node.advanceSeconds(2);
        assertEquals(stream.bytes(), budget.borrowedBytes());

        burst(4_000, 50);
        stream.node.advanceSeconds(30);
        assertEquals(99_000, stream.bytes(), 1_000);
    }

    @Test
    void onlyTheLargestStreamIsCutBackAndItsGapIsStored() {
        StreamId audit = new StreamId("audit", 0, 4, false, 0);
        stream.catalog.replace(
                List.of(
                        stream.catalog.find("s"),
                        new StreamSpec(
                                StreamLayout.initial(audit),
                                "audit/#",
                                List.of("audit/#"),
                                0,
                                1 << 20,
                                0,
                                false)),
                Map.of());
        stream.node.shards.diskSpace().budget().setVolume(Volume.of(100_000, 1L << 40, 0, 1 << 30));
        for (int i = 0; i < 100; i++) {
            stream.publish("audit/" + i, "x");
        }
        burst(4_000, 50);
        stream.node.advanceSeconds(5);
        long dropped = stream.node.metrics.streamDropped.sum();
        stream.node = stream.node.crash();
        stream.node.advanceSeconds(1);

        Map<StreamId, StreamSize> sizes = StreamSize.ledHere(stream.catalog);
        assertEquals(100, sizes.get(audit).messages());
        assertEquals(99_500, stream.bytes(), 500);
        assertEquals(4_000 - dropped, sizes.get(TestStream.ID).messages());
        assertEquals(dropped, sizes.get(TestStream.ID).gap().messages());
    }

    @Test
    void aReservedStreamRejectsInsteadOfDeleting() {
        stream.catalog.replace(
                List.of(
                        new StreamSpec(
                                StreamLayout.initial(TestStream.ID),
                                "dev/#",
                                List.of("dev/#"),
                                60_000,
                                50_000,
                                0,
                                true)),
                Map.of());
        DiskBudget budget = stream.node.shards.diskSpace().budget();
        budget.setVolume(Volume.of(10_000, 1L << 40, 0, 1 << 30));
        List<TestNode.TestReceipt> receipts =
                IntStream.range(0, 1_000)
                        .mapToObj(
                                i ->
                                        stream.node.publish(
                                                "dev/" + i, "x".repeat(200), QoS.AT_LEAST_ONCE))
                        .toList();
        stream.node.advanceSeconds(10);
        assertEquals(50_000, stream.bytes(), 2_500);
        assertEquals(50_000, budget.reservedBytes(), 10);
        assertEquals(
                receipts.stream().filter(each -> !each.outcome().isError()).count(),
                stream.read("#").size());

        stream.node.advanceSeconds(60);
        stream.publish("dev/1", "x".repeat(200));
    }

    @Test
    void aWaitingReadIgnoresOtherTopicsAndIsNotOvertakenByThem() {
        stream.limit(0, 2_000, 0);
        var page =
                stream.catalog
                        .store()
                        .read(
                                query("dev/7/#")
                                        .at(stream.position(StreamStore.LATEST))
                                        .waiting(60_000));
        for (int i = 0; i < 3_000; i++) {
            stream.publish("dev/7" + i % 20, "other");
        }
        assertFalse(page.isDone());

        stream.publish("dev/7", "own");
        stream.node.advanceSeconds(1);

        assertEquals(List.of("own"), payloads(stream.await(page).entries()));
        assertEquals(0, page.join().overtaken());
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev/own/data", "dev/own/#", "dev/own/+"})
    void theCostOfOneDevicesHistoryDoesNotGrowWithTheStream(String filter) {
        stream.publish("dev/own/data", "a");
        burst(1_200, 100);
        int small = reads(filter);
        burst(60_000, 5_000);

        assertTrue(reads(filter) <= small + 6);
    }

    @Test
    void aFilterWithoutAPrefixFindsAndErasesAmongManyTopics() {
        burst(40_000, 10_000);
        stream.publish("dev/1/alarm", "a");

        assertEquals(List.of("a"), stream.read("+/+/alarm"));
        assertEquals(40_000, stream.erase("+/+/data", false));
        assertEquals(2, stream.rows("il"));
    }

    private int reads(String filter) {
        List<CountingStore> stores = new ArrayList<>();
        stream.node =
                stream.node.reopen(
                        0,
                        stream.settings,
                        store -> {
                            stores.add(new CountingStore(store));
                            return stores.getFirst();
                        });
        stream.node.run();
        int before = stores.getFirst().reads(Spaces.COUNTERS);
        assertEquals(List.of("a"), stream.read(filter));
        return stores.getFirst().reads(Spaces.COUNTERS) - before;
    }

    private void burst(int count, int topics) {
        for (int i = 0; i < count; i++) {
            stream.node.publish("dev/" + i % topics + "/data", "" + i, QoS.AT_LEAST_ONCE);
            if (i % 200 == 199) {
                stream.node.run();
            }
        }
    }
}
