package io.carillon.shard;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.budget.Allowance;
import io.carillon.budget.Headroom;
import io.carillon.budget.Volume;
import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.PublishSequence;
import io.carillon.session.QueueLimits;
import io.carillon.session.QueueLimits.Overflow;
import io.carillon.shard.TestNode.TestReceipt;
import io.carillon.shard.api.ShardSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each queue's share is 10 messages, and the budget holds 50 more. */
class WorkingConsumerTest {
    private static final ShardSettings SETTINGS = DiskBudgetTest.SETTINGS;
    private static final Volume VOLUME = Volume.of(Volume.AUTO, 10_000, 0, 1 << 30);
    private static final long MARGIN_BYTES = 1_000;
    private static final long PLENTY = 1 << 30;

    private TestNode node;

    @AfterEach
    void noTaskFailed() {
        node.assertHealthy();
    }

    private void start(ShardSettings settings) {
        node = TestNode.start(1, settings);
        setSpare(PLENTY);
    }

    private void restart(Duration downtime) {
        node.advanceSeconds(10);
        node.clock.advanceMillis(downtime.toMillis());
        node = node.crash();
        setSpare(PLENTY);
    }

    private void setSpare(long bytes) {
        node.shards
                .diskSpace()
                .budget()
                .setVolume(VOLUME.with(new Headroom(Allowance.UNLIMITED, bytes, MARGIN_BYTES)));
        node.advanceSeconds(2);
    }

    /** Lets time pass without running the timers that fall into it. */
    private void skip(Duration time) {
        node.clock.advanceMillis(time.toMillis());
        node.advanceSeconds(2);
    }

    private TestClient connect(String id) {
        return TestClient.connect(node, id, TestClient.Options.DURABLE.expiry(30 * 86_400));
    }

    private TestClient working(String id, String filter) {
        TestClient client = connect(id).subscribe(filter, AT_LEAST_ONCE);
        node.publish(filter.substring(filter.length() - 1), "first", AT_LEAST_ONCE);
        assertEquals(1, client.takeMessages().size());
        return client;
    }

    private TestReceipt send(String topic, int number) {
        TestReceipt receipt =
                node.publish(
                        TestNode.publication(topic, "%035d".formatted(number), AT_LEAST_ONCE, false)
                                .with(new PublishSequence(-topic.charAt(0), number + 1, true)));
        node.run();
        return receipt;
    }

    /** Returns how many of the publishes succeed. */
    private long publish(String topic, int from, int to) {
        List<TestReceipt> receipts =
                IntStream.range(from, to).mapToObj(i -> send(topic, i)).toList();
        node.advanceSeconds(20);
        return receipts.stream().filter(each -> each.outcome() == ReasonCode.SUCCESS).count();
    }

    private int drain(String id) {
        return connect(id).takeMessages().size();
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "a, 100", "$share/g/a, 100"})
    void aWorkingQueueOutgrowsTheBudgetAndThenSlowsAndRejects(String filter, int offlineInHeap) {
        start(TestNode.evicting(SETTINGS, offlineInHeap));
        working("backend", filter).leave();
        working("other", "b").leave();
        restart(Duration.ZERO);
        assertEquals(200, publish("a", 0, 200));
        restart(Duration.ZERO);

        setSpare(MARGIN_BYTES + 500);
        TestReceipt slowed = send("a", 200);
        assertNull(slowed.outcome());
        node.advanceSeconds(6);
        assertEquals(ReasonCode.SUCCESS, slowed.outcome());

        setSpare(MARGIN_BYTES);
        TestReceipt rejected = send("a", 201);
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, rejected.outcome());
        assertTrue(
                rejected.cause.startsWith("the queue of client backend is full"), rejected.cause);
        assertEquals(0, node.shards.diskSpace().budget().borrowers().get("backend").secondsLeft());
        assertEquals(5, publish("b", 0, 5));
        assertEquals(0, publish("a", 201, 202));

        assertEquals(201, drain("backend"));
        assertEquals(0, node.metrics.queueFull.sum());
    }

    /** A bridge's share is 1 GiB, which can be more than the disk. */
    @Test
    void aQueueIsNamedAheadAlsoWithinItsShare() {
        QueueLimits large =
                new QueueLimits(1_000_000, 1L << 30, false, 4)
                        .with(new Overflow(false, true, false));
        start(TestSettings.of(large, false, 10, 10, 1_000, 10_000));
        working("backend", "a").leave();
        setSpare(1 << 20);
        for (int second = 0; second < 30; second++) {
            node.publish("a", "x".repeat(10_000), AT_LEAST_ONCE);
            node.advanceSeconds(1);
        }
        long seconds = node.shards.diskSpace().budget().borrowers().get("backend").secondsLeft();
        assertTrue(seconds > 0 && seconds < 3_600, seconds + " s");
    }

    @ParameterizedTest
    @CsvSource({"71, 0, 200", "73, 0, 60", "71, 100, 200", "73, 100, 60"})
    void aQueueIsAbandonedAfterThreeDays(int hours, int offlineInHeap, int kept) {
        start(TestNode.evicting(SETTINGS, offlineInHeap));
        working("backend", "a").leave();
        assertEquals(200, publish("a", 0, 200));
        skip(Duration.ofHours(hours));
        assertEquals(kept, drain("backend"));
    }

    @ParameterizedTest
    @CsvSource({"35, 10", "10000, 3"})
    void anAbandonedMemberGetsOnlyWhatIsNeverCutBack(int bytes, int kept) {
        start(SETTINGS);
        working("worker", "$share/g/a").leave();
        connect("removed").subscribe("$share/g/a", AT_LEAST_ONCE).leave();
        for (int i = 0; i < 200; i++) {
            node.publish("a", "x".repeat(bytes), AT_LEAST_ONCE);
            node.run();
        }
        node.advanceSeconds(20);
        assertEquals(200 - kept, drain("worker"));
        assertEquals(kept, drain("removed"));
    }

    @Test
    void aConsumerThatNeverAcknowledgedStopsNobody() {
        start(SETTINGS);
        connect("laptop").subscribe("a", AT_LEAST_ONCE).leave();
        connect("stuck").subscribe("a", AT_LEAST_ONCE);
        setSpare(MARGIN_BYTES);
        assertEquals(100, publish("a", 0, 100));
        restart(Duration.ZERO);
        setSpare(MARGIN_BYTES);
        assertEquals(100, publish("a", 100, 200));
        assertEquals(30, drain("laptop"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIdleConnectionCountsAsWorking(boolean everHadAMessage) {
        start(SETTINGS);
        TestClient backend =
                everHadAMessage
                        ? working("backend", "a")
                        : connect("backend").subscribe("a", AT_LEAST_ONCE);
        skip(Duration.ofDays(10));
        backend.leave();
        assertEquals(200, publish("a", 0, 200));
        assertEquals(200, drain("backend"));
    }

    @Test
    void aConnectionThatStopsAcknowledgingIsAbandoned() {
        start(SETTINGS);
        working("backend", "a");
        assertEquals(200, publish("a", 0, 200));
        skip(Duration.ofDays(4));
        assertEquals(60, drain("backend"));
    }

    @Test
    void aConsumerCanReturnAfterTheBrokerWasOffForDays() {
        start(SETTINGS);
        working("backend", "a").leave();
        assertEquals(200, publish("a", 0, 200));
        restart(Duration.ofDays(5));
        node.advanceSeconds(200);
        assertEquals(200, drain("backend"));
    }

    @ParameterizedTest
    @CsvSource({"1, false, 200", "4, false, 60", "1, true, 200", "4, true, 60"})
    void aQueueWithoutARecordCountsAsWorkingForThreeDays(int days, boolean connected, int kept) {
        AtomicBoolean finalized = new AtomicBoolean();
        start(
                SETTINGS.with(
                        TestFeatures.allowing(
                                each -> each != Capability.CONSUMER_ACTIVITY || finalized.get())));
        TestClient backend = working("backend", "a");
        if (!connected) {
            backend.leave();
        }
        assertEquals(200, publish("a", 0, 200));
        finalized.set(true);
        node.advanceSeconds(2);
        skip(Duration.ofDays(days));
        assertEquals(kept, drain("backend"));
    }

    @Test
    void aBroadcastDropsNothingFromEvictedWorkingQueues() {
        start(TestNode.evicting(SETTINGS, 0));
        IntStream.range(0, 8)
                .forEach(
                        i -> {
                            TestClient device = working("d" + i, String.valueOf(i));
                            device.subscribe("a", AT_LEAST_ONCE).leave();
                        });
        setSpare(MARGIN_BYTES);
        assertEquals(30, publish("a", 0, 30));
        IntStream.range(0, 8).forEach(i -> assertEquals(30, drain("d" + i)));
    }

    @Test
    void anExplicitLimitStillDrops() {
        start(SETTINGS);
        TestClient.Options limited = TestClient.Options.DURABLE.user("limited");
        TestClient device =
                TestClient.connect(node, "device", limited).subscribe("a", AT_LEAST_ONCE);
        publish("a", 0, 1);
        assertEquals(1, device.takeMessages().size());
        device.leave();
        assertEquals(10, publish("a", 1, 30));
    }

    @Test
    void atTheMarginRetainedValuesCanOnlyBeReplacedOrDeleted() {
        start(SETTINGS);
        assertEquals(ReasonCode.SUCCESS, retain("a", "on"));
        setSpare(MARGIN_BYTES);
        assertEquals(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, retain("b", "on"));
        assertEquals(ReasonCode.SUCCESS, retain("a", "off"));
        assertEquals(1, node.metrics.retainedMessages.get());
        assertEquals(ReasonCode.SUCCESS, retain("a", ""));
        assertEquals(0, node.metrics.retainedMessages.get());
    }

    private ReasonCode retain(String topic, String payload) {
        TestReceipt receipt = node.publishRetained(topic, payload, AT_LEAST_ONCE);
        node.run();
        return receipt.outcome();
    }
}
