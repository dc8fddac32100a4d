package io.carillon.check.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class TrendsTest {
    private final Trends trends = new Trends();

    @Test
    void aSlowLeakIsFoundBelowASawtooth() {
        sample(Gauge.HEAP, 120, minute -> 80 + minute % 10 + 0.1 * minute);
        assertEquals(List.of("node-1 keeps growing: live heap, MiB"), trends.growth());
    }

    @Test
    void warmUpCompactionsAndSpikesAreNoGrowth() {
        sample(Gauge.HEAP, 120, minute -> Math.min(minute, 60));
        sample(Gauge.DISK, 120, minute -> 100 + 10 * (minute % 13));
        sample(Gauge.LATENCY, 120, minute -> minute > 110 ? 5_000 : 10);
        assertEquals(List.of(), trends.growth());
        assertEquals(List.of(), trends.inconclusive());
    }

    @Test
    void aShortRunIsInconclusive() {
        sample(Gauge.HEAP, 3, minute -> 10 * minute);
        assertEquals(List.of(), trends.growth());
        assertEquals(1, trends.inconclusive().size());
    }

    @Test
    void aBusyMachineIsInconclusive() {
        sample(Gauge.IDLE, 120, _ -> 20);
        assertEquals(1, trends.inconclusive().size());
    }

    private void sample(Gauge gauge, int minutes, IntToDoubleFunction value) {
        for (int minute = 1; minute <= minutes; minute++) {
            trends.add(gauge, "node-1", true, minute, value.applyAsDouble(minute));
        }
    }
}
