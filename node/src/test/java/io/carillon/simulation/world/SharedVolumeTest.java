package io.carillon.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.simulation.Testbed;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The automatic budget allows for the files that were there first, and for no later ones. */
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
    void theBudgetFitsTheFreeSpaceAndOnlyGrows() {
        double initial = budgetWith(56);
        assertTrue(initial > 4 && initial < 6, "GiB of 8 free: " + initial);
        assertEquals(initial, budgetWith(63), 0.1);
        nodes.crash(0);
        nodes.restart(0);
        assertEquals(initial, budgetWith(63), 0.1);
        assertEquals(32, budgetWith(10));
    }
}
