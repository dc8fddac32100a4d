package io.carillon.cluster.replication.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.storage.Cursor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The log's share of the disk, snapshots under traffic, and stores that stall. */
class LogSpaceTest {
    @Test
    void everyReplicaBoundsItsLogInBytes() {
        RaftSettings plain = TestGroup.settings();
        TestGroup group =
                new TestGroup(
                        3,
                        new RaftSettings(
                                plain.sync(),
                                plain.timing(),
                                plain.bounds(),
                                new RaftSettings.Retention(
                                        50_000, 100_000, 600_000, 1_000, 1 << 20),
                                plain.comparison()));
        TestGroup.Node leader = group.leader();
        for (int i = 0; i < 1_050; i++) {
            leader.append("x".repeat(1_000));
            group.pass(10);
        }
        group.nodes.forEach(node -> assertLogBelow(160_000, node));

        group.pass(30_000);
        group.nodes.forEach(node -> assertLogBelow(10_000, node));
    }

    @Test
    void aSnapshotThatOutlastsManyCutsIsFollowedByTheLog() {
        TestGroup group = new TestGroup(3, TestGroup.cutOften(2_000));
        TestGroup.Node leader = group.leader();
        TestGroup.Node behind = group.other(leader);
        behind.up = false;
        append(group, 0, 500);
        behind.restart();

        append(group, 500, 2_000);

        assertTrue(IntStream.range(0, 1_990).allMatch(i -> behind.has("r" + i)));
        assertLogBelow(5_000, leader);
    }

    @Test
    void stalledStoresGetNoEntriesAndKeepTheirLeader() {
        TestGroup group = new TestGroup(3, TestGroup.settings());
        TestGroup.Node leader = group.leader();
        group.pass(1_000);
        Epoch epoch = leader.epoch;
        group.nodes.forEach(node -> node.store.setStalled(true));
        leader.append("x".repeat(10_000));
        group.pass(10_000);
        assertTrue(leader.log.congested());
        assertLogBelow(10_000, leader);

        leader.store.setStalled(false);
        group.pass(10_000);
        assertLogBelow(10_000, group.other(leader));
        assertEquals(0, leader.committed);

        group.nodes.forEach(node -> node.store.setStalled(false));
        group.pass(1_000);
        assertEquals(1, leader.committed);
        assertEquals(epoch, leader.epoch);
    }

    @Test
    void commitsResumeRightAfterAllDisksHaveHungForTenSeconds() {
        for (int millis = 10_000; millis < 12_000; millis += 250) {
            TestGroup group = new TestGroup(3, TestGroup.settings());
            TestGroup.Node first = group.leader();
            group.pass(1_000);
            group.nodes.forEach(node -> node.diskHangs = true);
            first.append("during");
            group.pass(millis);
            group.nodes.forEach(node -> node.diskHangs = false);
            long end = group.clock.millis();

            TestGroup.Node leader = group.leader();
            leader.append("after");
            group.pass(10);

            assertTrue(leader.has("after"));
            assertTrue(group.clock.millis() - end < 1_000, group.clock.millis() - end + " ms");
        }
    }

    private static void append(TestGroup group, int from, int to) {
        for (int i = from; i < to; i++) {
            group.leader().append("r" + i);
            group.pass(10);
        }
    }

    private static void assertLogBelow(long bytesMax, TestGroup.Node node) {
        long bytes = 0;
        try (Cursor cursor = node.store.cursor(RaftLog.SPACE, new byte[0], new byte[] {-1, -1})) {
            for (boolean more = cursor.seek(new byte[0]); more; more = cursor.next()) {
                bytes += cursor.value().length;
            }
        }
        assertTrue(bytes < bytesMax, node.id + " has " + bytes + " bytes");
    }
}
