package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.Voter;
import io.carillon.cluster.membership.Roster;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.record.SessionRow;
import io.carillon.shard.api.PartitionLayout;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows in the archives, read without a node. */
final class StoredRowsTest {
    /** These exist only in a node's memory, or before it has bootstrapped its cluster. */
    private static final Set<String> NOT_STORED =
            Set.of(
                    "Message.arrival",
                    "EvictedTotals.clockShiftMillis", // only after a clock jump
                    "SessionRow.storedWill",
                    "BootstrapStatus.hasData");

    /** Stored only in states that no part creates. */
    private static final Set<String> NOT_REACHED =
            Set.of(
                    "Ban.exemptsAdmins", // in a ban by the operate role
                    "InboundRow.fromBackup", // after a restore
                    "JobFailures.deadReason", // while the dead-letter queue is full
                    "StreamCursor.gap", // until an overtaken reader's next message
                    "Unordered.scanMillis", // once messages have expired out of order
                    "Unordered.scanSeq");

    /** No release writes these yet. The archives of the next release must have them. */
    private static final Set<String> UNRELEASED =
            Set.of(
                    "BroadcastRow.retainedWill",
                    "InboundRow.fingerprint",
                    "Queued.retainedWill",
                    "QueueState.activeMinute");

    private static final int SHARDS = 16;

    @TempDir Path folder;

    /** A field that is empty in all archives could be lost unnoticed. */
    @Test
    void eachFieldIsInAnArchive() throws IOException {
        FieldsSeen fields = new FieldsSeen();
        for (Path dataDir : Archive.unpackAll(folder)) {
            try (StoredRows rows = new StoredRows(dataDir)) {
                rows.read(fields::look);
            }
        }
        Set<String> expected = new TreeSet<>(NOT_STORED);
        expected.addAll(NOT_REACHED);
        expected.addAll(UNRELEASED);
        assertEquals(expected, fields.silent(), Archive.ADVICE);
    }

    /** These rows exist only briefly, so an archive could miss them unnoticed. */
    @Test
    void pendingBroadcastsOutboxesAndRefusalsAreInAnArchive() throws IOException {
        try (Nodes nodes = new Archive(Release.THIRD, 1).unpack(folder);
                StoredRows rows = new StoredRows(nodes.dataDirs().getFirst())) {
            Set<String> kinds = rows.kinds();
            assertTrue(
                    kinds.containsAll(Set.of("counters: eb", "counters: fo", "inbound: refusal")),
                    kinds::toString);
        }
    }

    /** No client can see the messages that it was never allowed to read. */
    @Test
    void bothKindsOfWithheldMessagesAreInAnArchive() throws IOException {
        for (Archive archive : Archive.of(Release.FOURTH)) {
            try (Nodes nodes = archive.unpack(folder);
                    StoredRows rows = new StoredRows(nodes.dataDirs().getFirst())) {
                assertEquals(
                        List.of("before the denial", "after the denial"),
                        rows.withheld("access-lost"));
                assertEquals(
                        List.of("before the denial", "after the denial", "other"),
                        rows.withheld("never-allowed"));
            }
        }
    }

    /** Nodes rebuild a missing roster, so no client would notice that it is misread. */
    @Test
    void eachNodeOfAnArchiveHasTheRoster() throws IOException {
        try (Nodes nodes = new Archive(Release.SIXTH, 3).unpack(folder)) {
            for (Path dataDir : nodes.dataDirs()) {
                try (StoredRows rows = new StoredRows(dataDir)) {
                    Roster roster = rows.all(Roster.class).getFirst();
                    assertEquals("[node-1, node-2, node-3]", roster.members().toString());
                    assertTrue(roster.complete());
                }
            }
        }
    }

    /**
     * The parts that create these rows cannot see whether they were written before the nodes were
     * killed.
     */
    @Test
    void suspendedWillsAndUnfinishedKeysAreInAnArchive() throws IOException {
        try (Nodes nodes = new Archive(Release.SIXTH, 3).unpack(folder);
                StoredRows rows = new StoredRows(nodes.dataDirs().get(1))) {
            assertTrue(
                    rows.all(SessionRow.class).stream()
                            .anyMatch(
                                    row -> row.detachedAtMillis() == SessionRow.CLOSING_SUSPENDED));
            List<Integer> sizes =
                    rows.metadata("partition-layouts", BlockedKeys.QUEUE).stream()
                            .map(row -> row.length)
                            .toList();
            int withoutKeys = PartitionLayout.initial(1).encode().length;
            assertTrue(sizes.stream().anyMatch(size -> size > withoutKeys), sizes::toString);
        }
    }

    /** Some shards had got their new voters when the node was killed, the others had not. */
    @Test
    void changeOfVotersIsUnderstood() throws IOException {
        for (Release release : Release.values()) {
            Path dataDir = ChangeOfVoters.unpack(release, folder);
            Set<String> found = new TreeSet<>();
            try (StoredRows rows = new StoredRows(dataDir)) {
                for (int shard = 0; shard < SHARDS; shard++) {
                    found.add(describe(rows.generation(ChangeOfVoters.NODE, shard)));
                }
            }
            // In that release's archive the change adds only one of the two new nodes.
            String voters = release == Release.FOURTH ? "node-1, node-3" : "node-1, node-2, node-3";
            assertEquals(
                    Set.of(
                            "generation 65 of [node-3], recovered 65",
                            "generation 66 of [" + voters + "], recovered 65"),
                    found);
        }
    }

    private static String describe(GroupConfiguration generation) {
        List<String> voters =
                generation.voters().stream()
                        .map(Voter::node)
                        .map(Object::toString)
                        .sorted()
                        .toList();
        return "generation %d of %s, recovered %d"
                .formatted(generation.number(), voters, generation.recovered());
    }
}
