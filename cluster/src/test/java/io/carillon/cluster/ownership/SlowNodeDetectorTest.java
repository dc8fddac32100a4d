package io.carillon.cluster.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowNodeDetectorTest {
    private static final NodeHealth FAST = new NodeHealth(true, false, 2);
    private static final NodeHealth STARVED = new NodeHealth(true, false, 150);

    private final SlowNodeDetector detector = new SlowNodeDetector(100);

    @Test
    void fiveBadSamplesMarkTheNode() {
        assertFalse(sample(4, 400, FAST, FAST));
        assertTrue(sample(1, 400, FAST, FAST));
    }

    @Test
    void smallDelaysAndSinglePausesDoNot() {
        for (int i = 0; i < 20; i++) {
            assertFalse(sample(1, 20_000, FAST, FAST));
            assertFalse(sample(2, 99, FAST, FAST));
        }
    }

    @Test
    void aQuorumHasToBeMuchFaster() {
        assertFalse(sample(20, 400, STARVED, STARVED));
        assertFalse(sample(20, 400, FAST, STARVED));
        assertFalse(sample(20, 400, FAST));
        assertFalse(sample(20, 400, FAST, new NodeHealth(true, true, 2)));
    }

    @Test
    void eachRelapseDoublesTheProbationUntilTheNodeStaysHealthy() {
        assertEquals(List.of(20, 35, 65), List.of(relapse(), relapse(), relapse()));
        sample(500, 2, FAST, FAST);
        assertEquals(20, relapse());
    }

    @Test
    void reportsAllowLaterFieldsButNoTruncation() {
        byte[] longer = ByteBuffer.allocate(32).put(STARVED.toBytes()).array();
        assertEquals(STARVED, NodeHealth.read(ByteBuffer.wrap(longer)));
        assertThrows(IllegalArgumentException.class, () -> NodeHealth.read(ByteBuffer.allocate(9)));
    }

    /** Returns the number of good samples until recovery. */
    private int relapse() {
        assertTrue(sample(10, 400, FAST, FAST));
        int samples = 1;
        while (sample(1, 2, FAST, FAST) && samples < 1_000) {
            samples++;
        }
        return samples;
    }

    private boolean sample(int times, long delayMillis, NodeHealth... peers) {
        for (int i = 0; i < times; i++) {
            detector.sample(delayMillis, List.of(peers), 3);
        }
        return detector.isSlow();
    }
}
