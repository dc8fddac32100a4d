package io.carillon.scalebench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScaleTableTest {
    @Test
    void reportsTheBusiestNodeAndThreadWithoutIdleTrafficAndTheCompiler() {
        NodeWork before = new NodeWork(5, 1_000, 0, Map.of("1 (link-1)", 100L));
        NodeWork after =
                new NodeWork(
                        15,
                        5_000,
                        0,
                        Map.of(
                                "1 (link-1)",
                                700L,
                                "2 (io-0)",
                                200L,
                                "3 (C2 CompilerThre)",
                                9_000L));
        NodeWork busy = after.since(before).withoutIdleTraffic(new NodeWork(2, 200, 0, Map.of()));
        NodeWork remote = new NodeWork(10, 1_000, 200, Map.of());
        ScaleTable table = new ScaleTable();

        assertEquals(
                "sink|2|1|7|300|100 %|75 %|80|80 %|75 % (link-1)",
                String.join("|", table.add(Workload.SINK, 10, 1, 7, List.of(remote, busy))));
        assertEquals(
                "sink|4|1|7|100|33 %|25 %|20|25 %|",
                String.join(
                        "|", table.add(Workload.SINK, 10, 1, 7, Collections.nCopies(4, remote))));
    }
}
