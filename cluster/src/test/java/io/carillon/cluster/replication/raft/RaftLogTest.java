package io.carillon.cluster.replication.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.replication.AppendRefused;
import io.carillon.cluster.replication.SyncPacer;
import io.carillon.cluster.replication.SyncPolicy;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.cluster.replication.raft.group.RaftHost;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.cluster.replication.raft.group.ReplicaStats;
import io.carillon.cluster.replication.raft.store.StoredRaftGroup;
import io.carillon.storage.memory.MemoryStore;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Three nodes in one thread, with faults that the test injects. */
class RaftLogTest {
    private static final int ELECTION_MILLIS = 3_000;

    private final TestGroup trio = new TestGroup(3, TestGroup.settings());

    @Test
    void aRecordIsCommittedOnceAMajorityHasItAndAppliedEverywhere() {
        TestGroup.Node leader = trio.leader();
        leader.append("a", "b");
        assertEquals(0, leader.committed);
        trio.pass(1);
        assertEquals(List.of("lead", "committed 2"), leader.events);
        trio.pass(500);
        trio.nodes.forEach(node -> assertTrue(node.has("a") && node.has("b"), node.id.name()));
    }

    @Test
    void whatATurnAppendsIsOneEntryAndOneSyncOnEachNode() {
        TestGroup.Node leader = trio.leader();
        trio.pass(1_000);
        List<Long> before = trio.nodes.stream().map(node -> node.store.syncs()).toList();
        leader.append("a", "b", "c", "d");
        trio.pass(1);
        for (TestGroup.Node node : trio.nodes) {
            // Only the entry is synced, not the rows that it changes.
            assertEquals(1, node.store.syncs() - before.get(node.number), node.id.name());
            assertEquals(node.equals(leader) ? 1 : 0, node.log.stats().committedEntries());
        }
        assertEquals(4, leader.committed);
    }

    @Test
    void anAnnouncedBatchCommitsOnlyAfterItsDelayedSync() {
        TestGroup.Node leader = trio.leader();
        trio.pass(1_000);
        List<Long> before = trio.nodes.stream().map(node -> node.store.syncs()).toList();
        trio.nodes.forEach(node -> node.log.expectBatch(1));
        leader.append("a", "b");
        trio.pass(SyncPacer.DELAY_MILLIS - 1);
        assertEquals(0, leader.committed);

        trio.pass(1);
        assertEquals(2, leader.committed);
        trio.nodes.forEach(node -> assertEquals(before.get(node.number) + 1, node.store.syncs()));
    }

    @Test
    void aLoneRecordCostsEachFollowerAFrameAndItsAnswer() {
        TestGroup.Node leader = trio.leader();
        trio.pass(1_000);
        int heartbeat = leader.framesOut;
        while (leader.framesOut == heartbeat) {
            trio.pass(1);
        }
        trio.pass(1);
        List<Integer> before = trio.nodes.stream().map(node -> node.framesOut).toList();
        leader.append("a");
        trio.pass(5);
        assertEquals(1, leader.committed);
        for (TestGroup.Node node : trio.nodes) {
            int frames = node.framesOut - before.get(node.number);
            assertEquals(node.equals(leader) ? 2 : 1, frames, node.id.name());
        }
        // Followers learn of the commit with the next heartbeat, and sync it within a second.
        long syncs = trio.other(leader).store.syncs();
        trio.pass(500);
        assertTrue(trio.other(leader).has("a"));
        trio.pass(1_000);
        assertEquals(1, trio.other(leader).store.syncs() - syncs);
    }

    @Test
    void nothingIsCommittedWithoutAMajorityAndAnotherLeaderTakesOver() {
        TestGroup.Node first = trio.leader();
        trio.silent.add(first.number);
        first.append("lost");
        trio.pass(ELECTION_MILLIS);
        assertEquals(0, first.committed);
        assertNull(first.epoch);
        assertTrue(first.events.getLast().startsWith("follow"), first.events.toString());
        TestGroup.Node second = trio.leader();
        assertNotEquals(first, second);
        second.append("kept");
        trio.pass(10);
        trio.silent.clear();
        trio.pass(ELECTION_MILLIS);
        trio.nodes.forEach(node -> assertTrue(node.has("kept") && !node.has("lost")));
    }

    /** As on a busy machine, votes arrive only after the next election has begun. */
    @Test
    void votesThatTakeLongElectALeader() {
        TestGroup slow = new TestGroup(3, TestGroup.settings());
        TestGroup.Node first = slow.leader();
        slow.pass(1_000);
        slow.latencyMillis = 150;
        slow.pass(1_000);
        first.up = false;
        first.epoch = null;
        int millis = 0;
        while (slow.nodes.stream().allMatch(node -> node.epoch == null)) {
            slow.pass(1);
            millis++;
            assertTrue(millis < 6_000, "nobody leads");
        }
    }

    @Test
    void aLeaderReadsWhatItAppendedBeforeItIsCommitted() {
        TestGroup.Node leader = trio.leader();
        trio.silent.add(leader.number);
        leader.append("a");
        assertTrue(leader.reads("a"));
        assertFalse(leader.has("a"));
        leader.loop.execute(
                () -> {
                    try {
                        leader.log.append(
                                TestGroup.SHARD, Objects.requireNonNull(leader.epoch), "b");
                    } catch (AppendRefused e) {
                        throw new AssertionError(e);
                    }
                    leader.log.flush(TestGroup.SHARD);
                });
        assertTrue(leader.reads("b"));
        trio.pass(ELECTION_MILLIS);
        assertFalse(leader.reads("a"));
        trio.silent.clear();
        TestGroup.Node next = trio.leader();
        next.append("c");
        trio.pass(1);
        assertTrue(next.reads("c") && next.has("c"));
    }

    @Test
    void aLargeEntryThatTakesLongIsSentOnceAndCostsNobodyTheShard() {
        TestGroup.Node leader = trio.leader();
        trio.pass(1_000);
        int before = leader.bytesOut;
        int size = 20 << 20;
        trio.delayMillis = 1_500; // delays only large frames
        leader.append("x".repeat(size));
        trio.pass(1_400);
        assertEquals(0, leader.committed);
        trio.pass(200);
        assertEquals(1, leader.committed);
        leader.append("next");
        trio.pass(1);
        assertEquals(2, leader.committed);
        assertEquals(List.of("lead", "committed 1", "committed 1"), leader.events);
        int copies = (leader.bytesOut - before) / size;
        assertEquals(2, copies); // one for each follower
    }

    @Test
    void aDeadFollowersBacklogIsNotSentAgainUntilItReturns() {
        TestGroup.Node leader = trio.leader();
        TestGroup.Node dead = trio.other(leader);
        trio.pass(1_000);
        dead.up = false;
        String padding = "x".repeat(1_000);
        for (int i = 0; i < 500; i++) {
            leader.append(i + padding);
            trio.pass(5);
        }
        trio.pass(2_000);

        int before = leader.bytesOut;
        trio.pass(10_000);
        int sent = leader.bytesOut - before;
        assertTrue(sent < 100_000, sent + " bytes in 10 s");

        dead.restart();
        trio.pass(2_000);
        assertTrue(dead.has(499 + padding));
    }

    @Test
    void anOldEpochIsRefused() {
        TestGroup.Node leader = trio.leader();
        Epoch now = leader.epoch;
        leader.epoch = new Epoch(1, 0);
        leader.append("a");
        assertEquals("refused: NOT_LEADER", leader.events.getLast());
        leader.epoch = now;
        trio.other(leader).append("b");
        assertEquals("refused: NOT_LEADER", trio.other(leader).events.getLast());
    }

    @Test
    void anAnswerWaitsForTheFollowersDisk() {
        TestGroup.Node leader = trio.leader();
        trio.nodes.forEach(node -> node.diskHangs = !node.equals(leader));
        leader.append("a");
        trio.pass(100);
        assertEquals(0, leader.committed);
        trio.nodes.forEach(node -> node.diskHangs = false);
        trio.pass(300);
        assertEquals(1, leader.committed);
    }

    @Test
    void aLeaderWhoseDiskHangsCommitsWithTheOthersAndThenStepsDown() {
        TestGroup.Node leader = trio.leader();
        leader.diskHangs = true;
        leader.append("a");
        trio.pass(100);
        assertEquals(1, leader.committed);
        trio.pass(6_000);
        assertNull(leader.epoch);
        assertNotNull(trio.leader().epoch);
        assertNotEquals(leader, trio.leader());
    }

    @Test
    void aStoreThatFailsStopsThisNodeOnceAndTheOthersGoOn() {
        TestGroup.Node leader = trio.leader();
        leader.store.failNextSync("bad sector");
        leader.append("a");
        trio.pass(ELECTION_MILLIS);
        assertEquals("follow: the store has failed: bad sector", leader.events.getLast());
        leader.append("b");
        assertEquals("refused: STORE_FAILED", leader.events.getLast());
        leader.up = false;
        TestGroup.Node next = trio.leader();
        next.append("c");
        trio.pass(10);
        assertTrue(next.committed > 0);
    }

    @Test
    void aRecordThatCantBeAppliedEndsTheLeadershipAndChangesNothing() {
        TestGroup.Node leader = trio.leader();
        leader.append("a", "half", "b");
        assertTrue(leader.events.contains("refused: NOT_LEADER"), leader.events.toString());
        trio.pass(ELECTION_MILLIS);
        assertTrue(leader.events.stream().anyMatch(event -> event.contains("can't apply half")));
        trio.nodes.forEach(node -> assertFalse(node.has("half")));
        TestGroup.Node next = trio.leader();
        next.append("c");
        trio.pass(300);
        trio.nodes.forEach(node -> assertTrue(node.has("c")));
    }

    @Test
    void aSpaceThatAFollowersStoreLacksStopsItsReplicaOnly() {
        TestGroup.Node older = trio.nodes.getLast();
        older.store = new MemoryStore(List.of(RaftLog.SPACE, TestGroup.SPACE));
        older.restart();
        trio.silent.add(older.number); // keeps it from becoming the leader
        TestGroup.Node leader = trio.leader();
        trio.silent.clear();
        leader.append("a", "new");
        trio.pass(1_000);
        assertTrue(
                older.events.getLast().contains("the store was opened without space of-later"),
                older.events.toString());
        assertFalse(older.has("a"));
        assertEquals(0, older.loop.failures());
        trio.leader().append("b");
        trio.pass(1_000);
        trio.nodes.forEach(node -> assertEquals(!node.equals(older), node.has("b")));
    }

    @Test
    void aFollowerThatWasDownCatchesUpFromTheLog() {
        TestGroup.Node leader = trio.leader();
        TestGroup.Node away = trio.other(leader);
        away.up = false;
        for (int i = 0; i < 50; i++) {
            leader.append("r" + i);
            trio.pass(1);
        }
        away.restart();
        trio.pass(1_000);
        assertTrue(away.has("r0") && away.has("r49"));
        assertEquals(0, away.log.installs());
    }

    @Test
    void aFollowerThatMissedTooMuchIsFilledInParts() {
        TestGroup small = new TestGroup(3, TestGroup.cutOften());
        TestGroup.Node leader = small.leader();
        TestGroup.Node away = small.other(leader);
        leader.append("before");
        small.pass(500);
        away.up = false;
        for (int i = 0; i < 500; i++) {
            leader.append("r" + i);
            small.pass(1);
        }
        away.restart();
        small.pass(5_000);
        assertEquals(1, away.log.installs());
        assertTrue(away.has("before") && away.has("r0") && away.has("r499"));
        small.leader().append("after");
        small.pass(500);
        assertTrue(away.has("after"));
    }

    @Test
    void aFillingThatACrashInterruptsBeginsAgain() {
        TestGroup small = new TestGroup(3, TestGroup.cutOften());
        TestGroup.Node leader = small.leader();
        TestGroup.Node away = small.other(leader);
        away.up = false;
        for (int i = 0; i < 500; i++) {
            leader.append("r" + i);
            small.pass(1);
        }
        away.restart();
        int interrupted = 0;
        for (int i = 0; i < 20 && away.log.installs() == 0; i++) {
            small.pass(60);
            StoredRaftGroup stored = StoredRaftGroup.read(away.store, TestGroup.SHARD);
            if (stored != null
                    && stored.applied() == StoredRaftGroup.INSTALLING
                    && interrupted < 3) {
                interrupted++;
                away.restart();
            }
        }
        small.pass(5_000);
        assertTrue(interrupted > 0, "the filling was never interrupted");
        assertTrue(away.has("r0") && away.has("r499"));
    }

    @Test
    void leadershipIsHandedOverAndNothingIsLost() {
        TestGroup.Node leader = trio.leader();
        TestGroup.Node next = trio.other(leader);
        leader.append("a");
        CompletableFuture<Void> done = leader.log.transfer(TestGroup.SHARD, next.id);
        trio.pass(1_000);
        assertTrue(done.isDone() && !done.isCompletedExceptionally());
        assertNull(leader.epoch);
        assertNotNull(next.epoch);
        assertEquals(1, leader.committed);
        trio.nodes.forEach(node -> assertTrue(node.has("a")));
    }

    @Test
    void aHandoverToANodeThatIsGoneFailsAndTheLeaderGoesOn() {
        TestGroup.Node leader = trio.leader();
        TestGroup.Node gone = trio.other(leader);
        gone.up = false;
        CompletableFuture<Void> done = leader.log.transfer(TestGroup.SHARD, gone.id);
        for (int i = 0; i < ELECTION_MILLIS; i++) {
            leader.append("r" + i);
            trio.pass(1);
        }
        assertTrue(done.isCompletedExceptionally());
        assertTrue(leader.events.contains("refused: BUSY"), leader.events.toString());
        int committed = leader.committed;
        leader.append("a");
        trio.pass(10);
        assertEquals(committed + 1, leader.committed);
    }

    @Test
    void aHandoverToANonVoterIsRefused() {
        TestGroup.Node leader = trio.leader();
        CompletableFuture<Void> done = leader.log.transfer(TestGroup.SHARD, new NodeId("stranger"));
        trio.pass(1);
        assertTrue(done.isCompletedExceptionally());
    }

    @Test
    void allReplicasLearnTheLeader() {
        TestGroup.Node leader = trio.leader();
        trio.pass(500);
        for (TestGroup.Node node : trio.nodes) {
            String all =
                    "leads with "
                            + trio.nodes.stream()
                                    .filter(each -> !each.equals(leader))
                                    .map(each -> each.id)
                                    .toList();
            assertEquals(node.equals(leader) ? all : "follows " + leader.id, node.hints.getLast());
        }
    }

    @Test
    void aFollowerThatIsDownIsOutOfSyncUntilItHasCaughtUp() {
        TestGroup.Node leader = trio.leader();
        TestGroup.Node away = trio.other(leader);
        trio.pass(500);
        away.up = false;
        trio.pass(1_000);
        assertFalse(leader.hints.getLast().contains(away.id.name()), leader.hints.toString());
        for (int i = 0; i < 300; i++) {
            leader.append("r" + i);
            trio.pass(1);
        }
        away.restart();
        trio.pass(2_000);
        assertTrue(away.has("r299"));
        assertTrue(leader.hints.getLast().contains(away.id.name()), leader.hints.toString());
        assertEquals(leader, trio.leader());
    }

    @Test
    void numbersSayWhereAReplicaStands() {
        TestGroup.Node leader = trio.leader();
        leader.append("a");
        trio.pass(500);
        int term = Objects.requireNonNull(leader.epoch).term();
        ReplicaStats stats = leader.log.replicas().getFirst();
        assertEquals(
                new ReplicaStats(
                        TestGroup.SHARD, 1, term, ReplicaStats.Role.LEADER, 1, 2, 2, 2, false, 0),
                stats);
        leader.log.close();
        leader.loop.runUntilIdle();
        assertEquals(ReplicaStats.Role.STOPPED, leader.log.replicas().getFirst().role());
    }

    @Test
    void aShardThatIsNotHeldIsNeitherOpenNorMissed() {
        TestGroup.Node leader = trio.leader();
        ShardId other = new ShardId(7);
        assertTrue(leader.log.holds(TestGroup.SHARD));
        assertFalse(leader.log.holds(other));
        assertTrue(leader.log.transfer(other, leader.id).isCompletedExceptionally());
        leader.log.received(trio.other(leader).id, other, 1, new byte[] {1, 2, 3});
        assertEquals(1, leader.log.droppedFrames());
    }

    @Test
    void allKilledAtOnceComeBackWithWhatWasAcknowledged() {
        TestGroup.Node leader = trio.leader();
        leader.append("a");
        trio.pass(1);
        assertEquals(1, leader.committed);
        trio.nodes.forEach(TestGroup.Node::restart);
        TestGroup.Node next = trio.leader();
        assertTrue(next.has("a"));
    }

    @Test
    void aNodeWithAnEmptiedDiskHasNoVote() {
        GroupConfiguration before = trio.generation();
        TestGroup.Node node = trio.nodes.getFirst();
        node.store = new MemoryStore(List.of(RaftLog.SPACE, TestGroup.SPACE));
        RaftLog<String> log =
                RaftLog.create(
                        new RaftHost(
                                node.id,
                                node.store,
                                (to, shard, generation, frame) -> {},
                                trio.clock,
                                node.committer,
                                node.committer,
                                99),
                        TestGroup.settings(),
                        new NoListener());
        log.place(TestGroup.SHARD, before);
        node.loop.execute(
                () -> {
                    var e =
                            assertThrows(
                                    IllegalStateException.class,
                                    () -> log.open(TestGroup.SHARD, node.loop, node));
                    assertTrue(String.valueOf(e.getMessage()).contains("no replica"));
                });
        node.loop.runOne();
        assertEquals(0, node.loop.failures());
    }

    @Test
    void aSingleReplicaCommitsAlone() {
        TestGroup alone = new TestGroup(1, TestGroup.settings());
        TestGroup.Node node = alone.leader();
        node.append("a");
        alone.pass(1);
        assertEquals(1, node.committed);
        node.restart();
        assertTrue(alone.leader().has("a"));
    }

    @Test
    void withoutWaitingForTheDiskAMajoritysMemoryIsEnough() {
        TestGroup lax = new TestGroup(3, RaftSettings.of(new SyncPolicy.LeftToSystem()));
        TestGroup.Node leader = lax.leader();
        long syncs = leader.store.syncs();
        leader.append("a");
        lax.pass(1);
        assertEquals(1, leader.committed);
        assertTrue(leader.has("a"));
        assertEquals(syncs, leader.store.syncs());
    }

    @Test
    void entriesReportedAsCommittedAreInTheStore() {
        for (SyncPolicy policy : List.of(new SyncPolicy.Always(), new SyncPolicy.LeftToSystem())) {
            TestGroup alone = new TestGroup(1, RaftSettings.of(policy));
            TestGroup.Node node = alone.leader();
            node.whenCommitted = () -> assertTrue(node.has("a"));
            node.append("a");
            alone.pass(1);
            assertEquals(1, node.committed);
            assertEquals(0, node.loop.failures());
            assertNotNull(node.epoch);
        }
    }

    @Test
    void aLogThatWasWrittenUnderAHigherLimitOpensWhole() {
        TestGroup.Node leader = trio.leader();
        for (int i = 0; i < 2_000; i++) {
            leader.append("record " + i);
            trio.pass(1);
        }
        trio.settings = TestGroup.cutOften();
        trio.nodes.forEach(TestGroup.Node::restart);

        trio.leader().append("later");
        trio.pass(1_000);
        trio.nodes.forEach(node -> assertTrue(node.has("record 1999") && node.has("later")));
    }
}
