package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.admin.message.SubscriptionSearch;
import io.carillon.admin.reply.LedShards;
import io.carillon.api.Refused;
import io.carillon.api.between.FindSubscriptions;
import io.carillon.api.between.Subscriptions;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.Rows;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.NotLeader;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.ReattachRequest;
import io.carillon.shard.api.ShardSize;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Cursor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A new leader serves before it has loaded its sessions. */
class DeferredSessionsTest extends FleetShard {
    private static final int DEVICES = 2_000;

    DeferredSessionsTest() {
        super(DEVICES, true);
    }

    @Test
    void requestsLoadOnlyTheirOwnSessions() {
        subscribe(3, "$share/g/jobs");
        run();
        elect();
        TestNode.TestReceipt command = publish("dev/1999/cmd");
        FakeChannel reattached = reattach(7);
        FakeChannel reconnected = attach(8);
        runRequests();
        assertEquals(3, metrics.sessions.get());
        assertEquals(1, trie.sharedSubscriptionCount());

        publish("dev/7");
        publish("dev/8");
        run();
        assertEquals(ReasonCode.SUCCESS, command.outcome());
        assertEquals(3, metrics.queued.sum());
        assertEquals(1, reattached.sent.size());
        assertEquals(1, reconnected.sent.size());
        assertEquals(DEVICES, metrics.sessions.get());
        assertEquals(2L * DEVICES + 1, trie.subscriptionCount());
    }

    @Test
    void aMessageDoesNotWaitForTheReattachesOfIdleClients() {
        elect();
        List<FakeChannel> reattached =
                IntStream.range(0, DEVICES).mapToObj(this::reattach).toList();
        publish("dev/1999/cmd");
        List<Long> loadedAndOnline = new ArrayList<>();
        shards.runAfterQueued(
                0,
                () ->
                        loadedAndOnline.addAll(
                                List.of(metrics.sessions.get(), metrics.sessionsOnline.get())));
        run();
        assertEquals(List.of(1L, 1L), loadedAndOnline);
        assertEquals(1, reattached.get(1999).sent.size());
        assertEquals(DEVICES, metrics.sessionsOnline.get());
    }

    @Test
    void messagesWithoutSubscribersRarelySearchTheIndex() {
        elect();
        rowsRead = 0;
        shuffledDevices().forEach(device -> publish("status/" + device));
        runRequests();

        assertTrue(rowsRead < DEVICES / 10, rowsRead + " reads");
    }

    @Test
    void aSearchWithoutAResultHidesNoNeighbor() {
        elect();
        for (int device : shuffledDevices()) {
            publish("dev/" + device + "-absent/cmd");
            publish("dev/" + device + "absent/cmd");
        }
        shuffledDevices().forEach(device -> publish("dev/" + device + "/cmd"));
        run();

        assertEquals(DEVICES, metrics.queued.sum());
    }

    private static List<Integer> shuffledDevices() {
        List<Integer> devices = new ArrayList<>(IntStream.range(0, DEVICES).boxed().toList());
        Collections.shuffle(devices, new Random(1));
        return devices;
    }

    @Test
    void theBackgroundLoadSeeksOnlyTheIndexForEachSession() {
        elect();
        rowsRead = 0;
        run();

        assertEquals(DEVICES, metrics.sessions.get());
        // Its row, two subscriptions, and two moves in the index.
        assertTrue(rowsRead < 6 * DEVICES, rowsRead + " reads");
    }

    @Test
    void aBusyLoopLoadsInShortTasks() {
        elect();
        runRequests();
        for (long before = metrics.sessions.get(); loop.runOne(); before = metrics.sessions.get()) {
            clock.advanceMillis(60);
            assertTrue(metrics.sessions.get() - before < 100);
        }

        assertEquals(DEVICES, metrics.sessions.get());
    }

    @Test
    void aCommandFollowsItsClientsReattach() {
        elect();
        FakeChannel reattached = reattach(1999);
        subscribe(1999, "new");
        runRequests();
        assertEquals(3, trie.subscriptionCount());
        run();
        assertInstanceOf(Suback.class, reattached.sent.getFirst());
    }

    @Test
    void postponedReattachesAreRedirectedWhenTheLeadershipEnds() {
        elect();
        FakeChannel reattached = reattach(1999);
        runRequests();
        log.lose();
        run();
        assertEquals(ReasonCode.USE_ANOTHER_SERVER, reattached.refused);
    }

    @Test
    void aMessageForAllLoadsThemInSlices() {
        elect();
        TestNode.TestReceipt receipt = publish("all");
        for (int millis = 0; millis < 100; millis++) {
            for (long before = metrics.sessions.get();
                    loop.runOne();
                    before = metrics.sessions.get()) {
                assertTrue(metrics.sessions.get() - before < DEVICES / 2);
            }
            clock.advanceMillis(1);
        }
        run();
        assertEquals(ReasonCode.SUCCESS, receipt.outcome());
        assertEquals(DEVICES, metrics.queued.sum());
    }

    @Test
    void anInheritedBroadcastFindsAllSessions() {
        TestNode.TestReceipt receipt = publish("all");
        while (receipt.outcome() == null) {
            assertTrue(committer.runTurn() || loop.runTurn());
        }
        elect();
        assertTrue(metrics.queued.sum() < DEVICES);
        runRequests();
        assertTrue(metrics.sessions.get() < DEVICES);
        run();
        advance(1_000);

        assertEquals(0, metrics.broadcastsPending.get());
        assertEquals(1, reattachAndRun(0).sent.size());
        assertEquals(1, reattachAndRun(DEVICES - 1).sent.size());
    }

    private FakeChannel reattachAndRun(int device) {
        FakeChannel channel = reattach(device);
        run();
        return channel;
    }

    @Test
    void adminRequestsSeeAllSessions() {
        elect();
        CompletableFuture<Long> seen = shards.admin(0, _ -> metrics.sessions.get());
        CompletableFuture<ShardSize> size = shards.size(0);
        runRequests();
        assertFalse(seen.isDone());
        assertTrue(size.isDone());
        run();
        assertEquals(DEVICES, seen.resultNow());
    }

    @Test
    void aSubscriptionSearchDoesNotCoverAShardUntilItIsLoaded() throws Refused {
        var search = new SubscriptionSearch("n1", trie.directory(), shards);
        var request =
                FindSubscriptions.newBuilder().setTopic("dev/1999/cmd").setPageSize(10).build();
        elect();
        runRequests();
        assertEquals(List.of(), search.find(request).getCoverage().getLedList());
        run();
        Subscriptions found = search.find(request);
        assertEquals(1, found.getSubscriptionsCount());
        assertEquals(List.of(0), found.getCoverage().getLedList());
    }

    /** A starting node waits only ten seconds for these, and then acknowledges without them. */
    @Test
    void newSinksAndBridgesDoNotWaitForTheDevices() {
        SinkSession sink = new SinkSession("s", 0, 1, "f123456789abcdef", true, true, 0, 0);
        SinkQueues sinks = new SinkQueues(shards);
        String bridge = QueueKind.BRIDGE.clientId("b");
        elect();
        var before = sinks.describe();
        var bridged = shards.admin(bridge, leader -> leader.describe(List.of(bridge), _ -> true));
        var _ = sinks.enrol(sink, List.of(TestClient.subscription("data/#", QoS.AT_LEAST_ONCE)));
        publish("data/1");
        var backlog = sinks.backlog(sink.clientId());
        runRequests();

        assertFalse(shards.areLoaded());
        assertEquals(List.of(), before.resultNow());
        assertEquals(List.of(), bridged.resultNow());
        assertEquals(OptionalLong.of(1), backlog.resultNow());
    }

    @Test
    void listsWaitForNoLoad() {
        SinkSession sink = new SinkSession("s", 0, 1, "f123456789abcdef", true, true, 0, 0);
        SinkQueues sinks = new SinkQueues(shards);
        var _ = sinks.enrol(sink, List.of());
        run();
        LedShards led = new LedShards(shards);
        elect();
        assertEquals(List.of(), led.serving());
        assertInstanceOf(NotLeader.class, shards.inspect(0, _ -> true).exceptionNow());
        assertEquals(List.of(), sinks.describeServing().resultNow());

        runRequests();
        assertEquals(List.of(0), led.serving());
        var described = shards.inspect(0, leader -> leader.describe(List.of("d1999"), _ -> true));
        var queue = shards.inspect(0, leader -> leader.queue("d1998", 0, 10));
        var sinkQueues = sinks.describeServing();
        runRequests();
        assertEquals(List.of(), queue.resultNow().entries());
        assertEquals("s", sinkQueues.resultNow().getFirst().session().sink());
        assertEquals(2, described.resultNow().getFirst().subscriptionCount());
        assertEquals(List.of(), led.loaded());

        run();
        assertEquals(List.of(0), led.loaded());
        log.lose();
        run();
        assertEquals(List.of(), led.serving());
        assertEquals(List.of(), led.loaded());
    }

    @Test
    void anInterruptedLoadRespondsAndLeavesNothingBehind() {
        elect();
        CompletableFuture<Boolean> request = shards.admin(0, _ -> true);
        runRequests();
        log.lose();
        run();
        assertInstanceOf(NotLeader.class, request.exceptionNow());
        assertEquals(0, trie.subscriptionCount());
        assertEquals(0, metrics.sessionBytes.get());
    }

    @Test
    void sessionsThatNoNodeReattachesExpireAlsoAfterASlowLoad() {
        elect();
        runRequests();
        advance(REATTACH_MILLIS);
        advance(61_000);
        assertEquals(DEVICES, metrics.sessionsExpired.sum());
    }

    @Test
    void aDelayedAttachDoesNotReplaceItsReattachedConnection() {
        FakeChannel first = new FakeChannel();
        shards.attach(new AttachRequest("c", USER, false, 60, 10, null, first, 77, null));
        run();
        elect();
        run();
        FakeChannel reattached = new FakeChannel();
        shards.reattach(
                new ReattachRequest(
                        "c", USER, first.attachment(), true, true, 10, reattached, null));
        FakeChannel delayed = new FakeChannel();
        shards.attach(new AttachRequest("c", USER, false, 60, 10, null, delayed, 77, null));
        run();
        assertEquals(ReasonCode.USE_ANOTHER_SERVER, delayed.refused);
        assertNull(reattached.refused);
    }

    @Test
    void aLeaderThatIsLostMidwayLeavesAWillInOneRow() {
        FakeChannel channel = new FakeChannel();
        Will will = new Will(TestNode.message("w", "x"), QoS.EXACTLY_ONCE, false, 0, -1);
        shards.attach(new AttachRequest("c", USER, false, 60, 10, will, channel, 0, null));
        run();
        log.appendsLeft = 2;
        shards.execute("c", channel.attachment(), new SessionCommand.Detach(false, -1));
        runRequests();
        log.lose();
        loop.runTurn();
        run();
        int wills = 0;
        try (Cursor rows = log.store.cursor(Spaces.SESSIONS, new byte[] {0}, new byte[] {-1})) {
            for (boolean more = rows.seek(new byte[] {0}); more; more = rows.next()) {
                wills +=
                        Rows.decodeSession(Keys.numberOf(rows.key()), rows.value()).hasWill()
                                ? 1
                                : 0;
            }
        }
        assertEquals(1, wills);
    }
}
