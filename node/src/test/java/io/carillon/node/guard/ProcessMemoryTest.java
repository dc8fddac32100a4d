package io.carillon.node.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProcessMemoryTest {
    @Test
    void aCompactionLeavesTheHeapFreeToGrowAsBefore() {
        List<String> before = freeRatios();

        ProcessMemory.compact();

        assertEquals(before, freeRatios());
    }

    private static List<String> freeRatios() {
        HotSpotDiagnosticMXBean java =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Stream.of("MinHeapFreeRatio", "MaxHeapFreeRatio")
                .map(name -> java.getVMOption(name).getValue())
                .toList();
    }
}
