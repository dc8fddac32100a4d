package io.carillon.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.storage.Footprint;
import org.junit.jupiter.api.Test;

class DensityTest {
    private final Density density = new Density();

    @Test
    void neitherACutNorItsCompactionChangesIt() {
        density.update(new Footprint(500, 0), 1_000, 0);
        assertEquals(50, density.stored(100));
        density.update(new Footprint(500, 0), 600, 1_000);
        assertEquals(50, density.stored(100));
        density.update(new Footprint(300, 0), 600, 2_000);
        assertEquals(100, density.counted(50));
        density.update(new Footprint(1_000, 500), 2_000, 3_000);
        assertEquals(75, density.stored(100));
    }

    @Test
    void unflushedOrBloatedDataCountsAsItIs() {
        density.update(new Footprint(0, 10), 1_000, 0);
        assertEquals(100, density.stored(100));
        density.update(new Footprint(9_000, 0), 1_000, 0);
        assertEquals(100, density.stored(100));
    }
}
