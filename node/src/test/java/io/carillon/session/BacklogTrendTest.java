package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

final class BacklogTrendTest {
    @Test
    void aGrowingBacklogReportsTheRoundTrip() {
        assertEquals(50, reported(150, 50, round -> 100 * round));
    }

    @Test
    void aBacklogThatDrainsIsNotReported() {
        assertEquals(0, reported(150, 50, round -> 1_000_000 - 100 * round));
    }

    @Test
    void burstsAreNotReported() {
        assertEquals(0, reported(150, 50, round -> round % 3 * 500));
    }

    @Test
    void aConsumerThatLimitsItselfIsNotReported() {
        assertEquals(0, reported(20, 50, round -> 100 * round));
        assertEquals(0, reported(150, 60_000, round -> 100 * round));
    }

    private static long reported(int window, long roundTripMillis, IntUnaryOperator backlog) {
        BacklogTrend trend = new BacklogTrend();
        long longest = 0;
        for (int round = 0; round < 40; round++) {
            for (int i = 0; i < window; i++) {
                trend.answered();
            }
            longest =
                    Math.max(
                            longest,
                            trend.sample(
                                    backlog.applyAsInt(round),
                                    window,
                                    1_000_000 + round * roundTripMillis));
        }
        return longest;
    }
}
