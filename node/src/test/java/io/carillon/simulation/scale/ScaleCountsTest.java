package io.carillon.simulation.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScaleCountsTest {
    @Test
    void eachWorkloadCompletesAndIsCounted() {
        List<ScaleCounts.Count> counts = new ArrayList<>();

        ScaleCounts.measure(3, 3, 100, counts::add);

        assertEquals(8, counts.size());
        counts.forEach(
                count -> assertTrue(count.bytes() > 0 && count.share() > 0.33, count.toString()));
    }
}
