package io.carillon.peers.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.session.TestConnection.Options;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many connections of one node, to one shard whose leader changes. */
class FleetFailoverTest {
    private static final int DEVICES = 1_000;

    /** The lost connections whose wills are late, so that further ones are paced. */
    private static final int FLOOD = 100;

    private final TestCluster cluster = TestCluster.of(3, 1);
    private final TestNode leader = cluster.nodes.get(0);
    private final TestNode edge = cluster.nodes.get(1);
    private final TestNode successor = cluster.nodes.get(2);

    @AfterEach
    void noTaskFailed() {
        cluster.assertHealthy();
    }

    private List<TestConnection> connect(int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        i ->
                                TestConnection.ask(
                                        edge, "d" + i, Options.DURABLE.will("w", "gone", 0)))
                .toList();
    }

    @Test
    void noWillIsPublishedWhileALiveNodeIsStillReattaching() {
        List<TestConnection> fleet = failOverWhileTheEdgeIsStalled();
        edge.refuses = false;
        cluster.advanceMillis(3 * TestNode.REATTACH_MILLIS);
        assertEquals(0, successor.metrics.wills.sum());
        assertEquals(DEVICES, successor.metrics.sessionsOnline.get());
        assertTrue(fleet.stream().allMatch(TestConnection::isIn));
    }

    @Test
    void willsArePublishedIfTheNodeDiesBeforeItHasReattached() {
        failOverWhileTheEdgeIsStalled();
        cluster.kill(edge);
        cluster.advanceMillis(1_000);
        assertEquals(DEVICES, successor.metrics.wills.sum());
    }

    @Test
    void theWillsOfAFailedNodeArePublishedAsFastAsTheyAreStored() {
        connect(DEVICES);
        cluster.run();
        cluster.kill(edge);

        cluster.runWithoutCommit();
        assertEquals(DEVICES - 16, leader.metrics.sessionsOnline.get());

        cluster.run();
        assertEquals(DEVICES, leader.metrics.wills.sum());
    }

    @Test
    void moreLostConnectionsThanOneTaskExaminesAllEnd() {
        int count = 3 * RemoteClients.SLICE_LOST + 1;
        connect(count);
        cluster.run();
        cluster.kill(edge);
        cluster.run();

        assertEquals(count, leader.metrics.wills.sum());
        assertEquals(0, leader.metrics.sessionsOnline.get());
    }

    @Test
    void anAuditDoesNotExamineTheConnectionsOfAHealthyNode() {
        connect(5 * DEVICES);
        TestConnection.ask(successor, "doubted", Options.DURABLE);
        cluster.run();
        leader.cluster.execute(() -> leader.sessions.met(successor.id));
        cluster.run();
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        AtomicLong bytes = new AtomicLong();

        for (int repeat = 0; repeat < 2; repeat++) { // the first one loads classes
            leader.cluster.execute(
                    () -> {
                        long before = thread.getCurrentThreadAllocatedBytes();
                        leader.sessions.received(edge.id, new SessionMessage.AuditRequest(1, 0));
                        bytes.set(thread.getCurrentThreadAllocatedBytes() - before);
                    });
            cluster.run();
        }

        assertTrue(bytes.get() < 5 * DEVICES, bytes + " bytes");
        assertEquals(5 * DEVICES + 1, leader.metrics.sessionsOnline.get());
    }

    /** Loses a part of the fleet, and the rest when those wills are late. */
    private void vanish(List<TestConnection> fleet) {
        fleet.subList(0, FLOOD).forEach(TestConnection::vanish);
        cluster.runWithoutCommit();
        cluster.clock.advanceMillis(200);
        fleet.subList(FLOOD, fleet.size()).forEach(TestConnection::vanish);
    }

    @Test
    void aCrowdIsNotPacedWhileItsWillsAreStoredInTime() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();

        fleet.forEach(TestConnection::vanish);
        cluster.runWithoutCommit();

        assertEquals(0, leader.metrics.sessionsOnline.get());
    }

    @Test
    void theWillsOfAMassDisconnectArePacedToo() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();
        vanish(fleet);

        cluster.runWithoutCommit();
        assertEquals(DEVICES - FLOOD, leader.metrics.sessionsOnline.get());

        cluster.run();
        assertEquals(DEVICES, leader.metrics.wills.sum());
        assertEquals(0, leader.metrics.sessionsOnline.get());
    }

    @Test
    void aLostMemberOfASharedGroupIsNotPaced() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();
        fleet.getLast().subscribe(1, "$share/workers/jobs");
        cluster.run();
        vanish(fleet);

        cluster.runWithoutCommit();
        assertEquals(DEVICES - FLOOD - 1, leader.metrics.sessionsOnline.get());
    }

    @Test
    void aReturningDeviceDoesNotWaitForThePacedWillsOfOthers() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();
        vanish(fleet);
        cluster.runWithoutCommit();

        TestConnection back = TestConnection.ask(successor, "d" + (DEVICES - 1), Options.DURABLE);
        cluster.runWithoutCommit();
        assertEquals(DEVICES - FLOOD - 1, leader.metrics.sessionsOnline.get());

        cluster.run();
        assertTrue(back.isIn());
        assertEquals(DEVICES, leader.metrics.wills.sum());
    }

    @Test
    void aConnectThatArrivesBeforeItsPredecessorsEndDoesNotWaitForOtherWills() {
        List<TestConnection> fleet = connect(DEVICES);
        List<TestConnection> early =
                IntStream.range(0, FLOOD)
                        .mapToObj(
                                i ->
                                        TestConnection.ask(
                                                successor,
                                                "e" + i,
                                                Options.DURABLE.will("w", "gone", 0)))
                        .toList();
        cluster.run();
        edge.stalled = true; // so the new leader holds the CONNECT for its roll call
        fleet.forEach(TestConnection::vanish);
        cluster.depose(0, 0);
        cluster.elect(0, successor);
        TestConnection back = TestConnection.ask(successor, "d" + (DEVICES - 1), Options.DURABLE);
        cluster.run();
        early.forEach(TestConnection::vanish);
        cluster.runWithoutCommit();
        cluster.clock.advanceMillis(200);
        edge.io.runUntilIdle();
        edge.stalled = false;

        for (int commits = 0; commits < 100 && !back.isIn(); commits++) {
            cluster.runWithoutCommit();
            successor.shardLoop.execute(() -> cluster.shards.getFirst().commit(Integer.MAX_VALUE));
        }

        assertTrue(back.isIn());
        long wills = successor.metrics.wills.sum();
        assertTrue(wills < FLOOD + 100, "waited for " + wills + " wills");
        cluster.run();
        assertEquals(FLOOD + DEVICES, successor.metrics.wills.sum());
    }

    @Test
    void pacedEndsAreRepeatedToTheNextLeader() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();
        vanish(fleet);
        cluster.runWithoutCommit();

        cluster.depose(0, 0);
        cluster.elect(0, successor);
        cluster.advanceMillis(1_000);

        assertEquals(0, successor.metrics.sessionsOnline.get());
        assertTrue(successor.metrics.wills.sum() >= DEVICES - FLOOD);
    }

    @Test
    void stalledWillsDoNotHoldUpTheOthers() {
        TestCluster two = TestCluster.of(3, 2);
        TestNode survivor = two.nodes.getFirst();
        TestNode failing = two.nodes.getLast();
        TestConnection backend =
                TestConnection.ask(survivor, idsOf(survivor, 1).getFirst(), Options.DURABLE);
        idsOf(survivor, 0)
                .forEach(
                        id ->
                                TestConnection.ask(
                                        failing, id, Options.DURABLE.will("w", "gone", 0)));
        two.run();
        backend.subscribe(1, "w");
        two.run();
        two.depose(1, 0);
        two.tell(1, null);

        two.kill(failing);
        two.run();
        assertEquals(16, survivor.metrics.wills.sum());
        two.advanceMillis(1_900);
        assertEquals(16, survivor.metrics.wills.sum());
        two.advanceMillis(100);
        assertEquals(2 * 16, survivor.metrics.wills.sum());
        for (int i = 0; i < 3; i++) {
            two.advanceMillis(200);
        }

        assertEquals(5 * 16, survivor.metrics.wills.sum());
    }

    private static List<String> idsOf(TestNode node, int shard) {
        return IntStream.range(0, DEVICES)
                .mapToObj(i -> "d" + i)
                .filter(id -> node.shards.number(id) == shard)
                .toList();
    }

    @Test
    void aConnectionLostAfterANodeFailureDoesNotWaitForThatNodesWills() {
        connect(DEVICES);
        TestConnection pump =
                TestConnection.ask(successor, "pump", Options.DURABLE.will("w", "gone", 0));
        cluster.run();
        cluster.kill(edge);
        cluster.runWithoutCommit();

        pump.vanish();
        cluster.runWithoutCommit();

        assertEquals(DEVICES - 16, leader.metrics.sessionsOnline.get());
    }

    private List<TestConnection> failOverWhileTheEdgeIsStalled() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.run();
        edge.refuses = true;
        cluster.kill(leader);
        cluster.elect(0, successor);
        cluster.advanceMillis(6 * TestNode.REATTACH_MILLIS);
        assertEquals(0, successor.metrics.wills.sum());
        return fleet;
    }

    @Test
    void connectionsReattachInSlices() {
        connect(DEVICES);
        cluster.run();
        cluster.depose(0, 0);
        cluster.elect(0, successor);
        successor.shardLoop.runUntilIdle();
        while (edge.cluster.runOne()) {
            int sent = 0;
            while (edge.deliver(successor)) {
                sent++;
            }
            assertTrue(sent <= LeaderLinks.SLICE_CONNECTIONS, sent + " in one task");
        }
        cluster.run();
        assertEquals(DEVICES, successor.metrics.sessionsOnline.get());
    }

    @Test
    void moreConnectionsThanOneTaskUnlinksAllReachTheNewLeader() {
        int count = 2 * LeaderLinks.SLICE_UNLINKS + 100;
        List<TestConnection> fleet = connect(count);
        cluster.run();
        cluster.kill(leader);
        cluster.elect(0, successor);
        cluster.advanceMillis(3 * TestNode.REATTACH_MILLIS);

        assertEquals(count, successor.metrics.sessionsOnline.get());
        assertEquals(0, successor.metrics.wills.sum());
        assertTrue(fleet.stream().allMatch(TestConnection::isIn));
    }

    @Test
    void aReconnectStormIsAdmittedAsFastAsTheShardCommits() {
        List<TestConnection> fleet = connect(DEVICES);
        cluster.runWithoutCommit();
        assertEquals(256, leader.metrics.sessions.get());
        cluster.run();
        assertTrue(fleet.stream().allMatch(TestConnection::isIn));
    }

    @Test
    void aReconnectStormDoesNotWaitForTheFailoverOfAnotherShard() {
        TestCluster two = TestCluster.of(3, 2);
        TestNode survivor = two.nodes.getFirst();
        two.depose(1, 0);
        two.tell(1, null);
        two.kill(two.nodes.getLast());
        List<TestConnection> storm =
                idsOf(survivor, 0).stream()
                        .map(id -> TestConnection.ask(survivor, id, Options.DURABLE))
                        .toList();
        two.run();
        assertTrue(storm.stream().allMatch(TestConnection::isIn));
        two.assertHealthy();
    }

    @Test
    void aConnectThatWaitsTooLongIsRejectedAsBusy() {
        TestConnection last = connect(DEVICES).getLast();
        cluster.runWithoutCommit();
        cluster.clock.advanceMillis(TestNode.CONNECT_MILLIS);
        cluster.runWithoutCommit();
        assertEquals(ReasonCode.SERVER_BUSY, last.refused);
    }
}
