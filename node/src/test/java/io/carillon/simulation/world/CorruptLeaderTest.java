package io.carillon.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.stored.AccessTables;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.metadata.store.MetadataLayout;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One corrupt disk does not keep a restarted cluster down, even if its node wins the election. */
@Tag("slow")
final class CorruptLeaderTest {
    private final World world = new World(1);
    private final SimCluster cluster = new SimCluster(world);
    private SimNode corrupt;
    private SimNode second;
    private SimNode third;

    @BeforeEach
    void restartOnlyTheNodeWithTheLongestLog() {
        for (int i = 0; i < 3; i++) {
            cluster.add(Map.of("cluster.enabled", "true", "cluster.shards", "1")).start();
        }
        await(() -> cluster.nodes().stream().allMatch(SimNode::isReady));
        world.pass(3_000);
        corrupt = cluster.nodes().get(cluster.leaderOf(0));
        second = cluster.nodes().get((corrupt.number() + 1) % 3);
        third = cluster.nodes().get((corrupt.number() + 2) % 3);
        second.crash();
        third.crash();
        corrupt.core().metadata().becameLeader(0); // appends a barrier, which changes no row
        world.pass(500);
        corrupt.kill();
        corrupt.start();
        world.pass(1_000);
    }

    @Test
    void aLeaderThatCannotReadItsMetadataYieldsToANodeThatIsNotReady() {
        corrupt.disk().corruptRow(MetadataLayout.SPACE, new byte[] {0, 0, 'm', 'z'});
        second.start();
        await(() -> corrupt.leads(0));
        await(() -> second.isReady() && corrupt.isReady());

        var user = corrupt.core().metadata().get(AccessTables.USERS, "ann");
        await(user::isDone);
        assertEquals(Optional.empty(), user.join(), "the new leader serves its reads");
        recover();
    }

    @Test
    void aLeaderThatCannotReadItsLogStepsDown() {
        corrupt.disk().corruptLastRow(RaftLog.SPACE);
        second.start();
        await(() -> corrupt.disk().corruption() != null);
        recover();
    }

    private void recover() {
        third.start();
        await(() -> second.isReady() && third.isReady() && !corrupt.isUp());
        corrupt.start();
        await(() -> corrupt.isReady() && !corrupt.disk().hasQuarantine());
        assertFalse(corrupt.disk().isCorrupt());
    }

    private void await(BooleanSupplier condition) {
        assertTrue(
                world.passUntil(40_000, condition),
                () -> cluster.nodes().stream().map(SimNode::obstacle).toList().toString());
    }
}
