package io.carillon.cluster.replication.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.loop.ManualLoop;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Elections under overload, in simulated time. */
class ElectionsTest {
    private static final String MEGABYTE = "x".repeat(1 << 20);

    private final TestGroup group = new TestGroup(3, TestGroup.settings());
    private final ManualLoop links = new ManualLoop("links", group.clock);

    @Test
    void leadersThatStallAfterTheirElectionDoNotCauseAStorm() {
        TestGroup.Node first = settledLeader();
        group.loadMillis = 3_000;
        first.up = false;
        group.pass(60_000);
        assertTrue(leaderships() <= 4, leaderships() + " leaderships");
        TestGroup.Node last = group.leader();
        last.append("a");
        group.pass(100);
        assertEquals(1, last.committed);
        assertFalse(last.log.isUnstable(), "the backoff has ended");
    }

    @Test
    void onlyAnUnplannedChangeCountsAsUnstable() {
        TestGroup.Node first = settledLeader();
        TestGroup.Node second = group.other(first);
        first.log.transfer(TestGroup.SHARD, second.id);
        assertSame(second, settledLeader());
        assertTrue(group.nodes.stream().noneMatch(node -> node.log.isUnstable()));
        second.up = false;
        assertTrue(settledLeader().log.isUnstable());
    }

    @Test
    void aBrokenLinkStartsTheElectionEarlyDespiteBackoff() {
        for (int kills = 1; kills <= 4; kills++) {
            TestGroup.Node leader = settledLeader();
            leader.up = false;
            group.nodes.forEach(node -> node.log.unreachable(leader.id));
            group.pass(700);
            assertEquals(1 + kills, leaderships());
            leader.restart();
        }
    }

    @Test
    void aBrokenLinkEndsTheWaitForACandidateDespiteBackoff() {
        for (int kills = 0; kills < 3; kills++) {
            TestGroup.Node leader = settledLeader();
            group.silent.add(leader.number);
            group.nodes.forEach(node -> node.log.unreachable(leader.id));
            group.pass(700);
            group.silent.clear();
        }
        TestGroup.Node leader = settledLeader();
        TestGroup.Node candidate = group.other(leader);
        int term = leader.log.replicas().getFirst().term();
        long before = leaderships();
        group.latencyMillis = 20;
        leader.log.transfer(TestGroup.SHARD, candidate.id);
        while (leader.log.replicas().getFirst().term() == term) {
            group.pass(1);
        }
        candidate.up = false;
        group.pass(100);
        assertEquals(before, leaderships());

        group.nodes.forEach(node -> node.log.unreachable(candidate.id));
        group.pass(1_500);

        assertEquals(before + 1, leaderships());
    }

    @Test
    void theDesignatedSuccessorWinsAfterATimeoutToo() {
        for (int kills = 0; kills < 6; kills++) {
            TestGroup.Node leader = settledLeader();
            group.pass(37L * kills);
            leader.up = false;
            assertSame(group.other(leader), group.leader());
            leader.restart();
            group.pass(12_000);
        }
    }

    @Test
    void aSplitVoteIsSettledInTheNextTerm() {
        int splits = 0;
        for (int kills = 0; kills < 12; kills++) {
            TestGroup.Node leader = settledLeader();
            int term = leader.log.replicas().getFirst().term();
            group.latencyMillis = 350 + 10 * kills; // more than the successor's head start
            leader.up = false;
            group.nodes.forEach(node -> node.log.unreachable(leader.id));

            int terms = group.leader().log.replicas().getFirst().term() - term;

            assertTrue(terms <= 2, terms + " terms at " + group.latencyMillis + " ms");
            splits += terms - 1;
            group.latencyMillis = 0;
            leader.restart();
            group.pass(12_000);
        }
        assertTrue(splits > 0, "no vote was split");
    }

    @Test
    void aSuccessorWithAShorterLogIsNotWaitedFor() {
        TestGroup.Node leader = settledLeader();
        group.silent.add(group.other(leader).number);
        leader.append("a");
        group.pass(20);
        leader.up = false;
        group.silent.clear();
        group.nodes.forEach(node -> node.log.unreachable(leader.id));

        group.pass(850);

        assertEquals(2, leaderships());
        assertTrue(group.leader().has("a"));
    }

    @Test
    void aBrokenLinkDoesNotDeposeALeaderThatOthersStillReach() {
        TestGroup.Node leader = settledLeader();
        group.nodes.forEach(node -> node.log.unreachable(leader.id));
        group.pass(5_000);
        assertEquals(1, leaderships());
    }

    @Test
    void theLeaderOfABareQuorumOutlastsASlowFollower() {
        TestGroup.Node leader = settledLeader();
        group.other(leader).up = false;
        group.pass(5_000);

        group.nodes.stream()
                .filter(node -> node.up && !node.equals(leader))
                .forEach(
                        follower -> {
                            follower.up = false;
                            group.pass(4_000);
                            follower.up = true;
                        });

        assertSame(leader, settledLeader());
        assertEquals(1, leaderships());
    }

    @Test
    void aLeaderOutlastsAPauseOfItsLastFollowerRightAfterAnotherHasFailed() {
        TestGroup.Node leader = settledLeader();
        TestGroup.Node failed = group.other(leader);
        failed.up = false;
        leader.log.unreachable(failed.id);
        group.pass(100);

        group.nodes.forEach(node -> node.up = node.equals(leader));
        group.pass(3_000);
        group.nodes.forEach(node -> node.up = !node.equals(failed));

        assertSame(leader, settledLeader());
        assertEquals(1, leaderships());
    }

    @Test
    void slowVotesCostOneTerm() {
        TestGroup.Node first = settledLeader();
        TestGroup.Node second = group.other(first);
        int term = second.log.replicas().getFirst().term();
        group.latencyMillis = 300;
        first.log.transfer(TestGroup.SHARD, second.id);
        assertSame(second, settledLeader());
        assertEquals(term + 1, second.log.replicas().getFirst().term());
    }

    @Test
    void aSlowNodeLetsOthersWin() {
        TestGroup.Node slow = group.other(settledLeader());
        slow.log.avoidLeadership(true);
        for (int i = 0; i < 4; i++) {
            TestGroup.Node leader = settledLeader();
            leader.up = false;
            group.leader();
            leader.restart();
        }
        assertFalse(slow.events.contains("lead"));
    }

    @Test
    void aSlowNodeLeadsIfNoOtherDoes() {
        group.nodes.forEach(node -> node.log.avoidLeadership(true));
        settledLeader().up = false;
        group.pass(5_000);
        assertEquals(2, leaderships());
    }

    @Test
    void replicationOvertakesQueuedClientWork() {
        TestGroup.Node leader = settledLeader();
        leader.loop.execute(() -> leader.appendOnLoop("a"));
        for (TestGroup.Node node : group.nodes) {
            for (int i = 0; i < 50_000; i++) {
                node.loop.execute(() -> {});
            }
        }
        for (int millis = 0; millis < 100; millis++) {
            for (TestGroup.Node node : group.nodes) {
                node.loop.runOne();
                node.loop.endTurn();
                node.committer.runUntilIdle();
            }
            group.clock.advanceMillis(1);
        }
        assertEquals(1, leader.committed);
        assertTrue(group.nodes.stream().allMatch(node -> node.loop.pending() > 40_000));
    }

    @Test
    void aLargeEntryMayStallEveryLoopInTurn() {
        TestGroup.Node leader = leaderWithLargeEntry();
        for (TestGroup.Node node : group.nodes) {
            node.stalledUntilMillis = group.clock.millis() + (node.equals(leader) ? 2_500 : 1_800);
        }
        passWithKeepAlive(6_000);
        assertEquals(List.of("lead", "committed 1"), leader.events);
        assertEquals(1, leaderships());
    }

    @Test
    void aLargeEntryMayKeepAllDisksBusy() {
        TestGroup.Node leader = leaderWithLargeEntry();
        group.nodes.forEach(node -> node.diskHangs = true);
        passWithKeepAlive(3_500);
        assertEquals(0, leader.committed);
        group.nodes.forEach(node -> node.diskHangs = false);
        passWithKeepAlive(3_000);
        assertEquals(List.of("lead", "committed 1"), leader.events);
        assertEquals(1, leaderships());
    }

    @Test
    void aLargeEntryMayStallTheLinksButABrokenLinkStillStartsTheElection() {
        TestGroup.Node leader = leaderWithLargeEntry();
        group.pass(300);
        group.silent.add(leader.number);
        group.pass(2_000);
        assertEquals(1, leaderships());
        group.nodes.forEach(node -> node.log.unreachable(leader.id));
        group.pass(700);
        assertEquals(2, leaderships());
    }

    @Test
    void aSteadyLoadOfLargeEntriesDoesNotDelayTheFailoverFromAHungDisk() {
        TestGroup.Node leader = leaderUnderLargeLoad();
        leader.diskHangs = true;
        appendMegabytes(leader, 8);
        passWithKeepAlive(2_800);
        assertEquals(2, leaderships());
    }

    @Test
    void aSteadyLoadOfLargeEntriesDoesNotDelayTheFailoverFromASilentNode() {
        group.silent.add(leaderUnderLargeLoad().number);
        passWithKeepAlive(2_000);
        assertEquals(2, leaderships());
    }

    @Test
    void aBurstOfLargeEntriesMayKeepAllDisksBusy() {
        TestGroup.Node leader = settledLeader();
        group.nodes.forEach(node -> node.log.keepAliveFrom(links));
        group.nodes.forEach(node -> node.diskHangs = true);
        leader.append(Collections.nCopies(8, MEGABYTE).toArray(String[]::new));
        passWithKeepAlive(3_500);
        group.nodes.forEach(node -> node.diskHangs = false);
        passWithKeepAlive(3_000);
        assertEquals(8, leader.committed);
        assertEquals(1, leaderships());
    }

    private TestGroup.Node leaderUnderLargeLoad() {
        TestGroup.Node leader = settledLeader();
        group.nodes.forEach(node -> node.log.keepAliveFrom(links));
        appendMegabytes(leader, 60);
        assertEquals(60, leader.committed);
        return leader;
    }

    private void appendMegabytes(TestGroup.Node leader, int count) {
        for (int i = 0; i < count; i++) {
            leader.append(MEGABYTE);
            passWithKeepAlive(150);
        }
    }

    @Test
    void aHungLoopLosesItsShardDespiteKeepAlive() {
        settledLeader().stalledUntilMillis = Long.MAX_VALUE;
        group.nodes.forEach(node -> node.log.keepAliveFrom(links));
        passWithKeepAlive(1_800);
        assertEquals(1, leaderships());
        passWithKeepAlive(800);
        assertEquals(2, leaderships());
    }

    private TestGroup.Node leaderWithLargeEntry() {
        TestGroup.Node leader = settledLeader();
        group.nodes.forEach(node -> node.log.keepAliveFrom(links));
        leader.append("x".repeat(8 << 20));
        return leader;
    }

    private void passWithKeepAlive(long millis) {
        for (long i = 0; i < millis; i++) {
            group.pass(1);
            links.runUntilIdle();
        }
    }

    private TestGroup.Node settledLeader() {
        group.pass(3_000);
        return group.leader();
    }

    private long leaderships() {
        return group.nodes.stream()
                .flatMap(node -> node.events.stream())
                .filter("lead"::equals)
                .count();
    }
}
