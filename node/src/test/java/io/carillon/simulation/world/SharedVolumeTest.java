package io.carillon.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.simulation.Testbed;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The budget allows for other files on the volume. */
class SharedVolumeTest {
    private static final double GIB = 1 << 30;

    private final Testbed nodes =
            new Testbed(1, false, Map.of(), node -> node.disk().foreignBytes(56L << 30));

    private double budgetWith(long foreignGib) {
        nodes.machine(0).disk().foreignBytes(foreignGib << 30);
        nodes.step(3_000);
        return nodes.node(0).shards().diskSpace().budget().limitBytes() / GIB;
    }

    @Test
    void aSmallConfiguredMinimumApplies() {
        nodes.crash(0);
        nodes.machine(0).set("storage.diskFreeMin", "4KiB");
        nodes.restart(0);
        SimDisk disk = nodes.machine(0).disk();
        disk.foreignBytes(disk.capacity() - disk.usedBytes() - (32 << 10));
        nodes.step(3_000);
        assertTrue(nodes.node(0).shards().diskSpace().hasRoom());
    }

    @Test
    void theBudgetFollowsTheFreeSpace() {
        assertEquals(5.8, budgetWith(56), 0.1);
        assertEquals(0.56, budgetWith(63), 0.1);
        nodes.crash(0);
        nodes.restart(0);
        assertEquals(0.56, budgetWith(63), 0.1);
        assertEquals(32, budgetWith(10));
    }
}
