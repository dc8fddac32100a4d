package io.carillon.shard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The rows of partition-layouts, which later releases must read. */
final class PartitionLayoutTest {
    @Test
    void theFormatIsFixed() {
        PartitionLayout layout = new PartitionLayout(1, 32, 16, 4, 8, 2, 0x80000005, 3);
        String row = "012010040802" + "80000005" + "00000003";
        assertEquals(row, HexFormat.of().formatHex(layout.encode()));
        assertEquals(layout, PartitionLayout.decode(HexFormat.of().parseHex(row)));
    }
}
