package io.carillon.admin.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.History;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TrafficHistoryTest {
    private final TrafficHistory history = new TrafficHistory();

    /** Ten messages a second. */
    private void read(long from, long until) {
        for (long second = from; second <= until; second++) {
            history.add(
                    new TrafficHistory.Reading(
                            second / 5 * 5,
                            TimeUnit.SECONDS.toNanos(second),
                            3,
                            10 * second,
                            0,
                            0));
        }
    }

    @Test
    void keepsFifteenMinutesOfRates() {
        read(0, 2_000);
        List<History.Sample> samples = history.history().getSamplesList();
        assertEquals(180, samples.size());
        assertEquals(1_105, samples.getFirst().getTime().getSeconds());
        assertTrue(
                samples.stream()
                        .allMatch(
                                each ->
                                        each.getMessagesInPerSecond() == 10
                                                && each.getConnections() == 3));
    }

    @Test
    void goesOnAfterTheClockWasSetBack() {
        read(500, 600);
        read(100, 110);
        assertEquals(
                List.of(105L, 110L),
                history.history().getSamplesList().stream()
                        .map(each -> each.getTime().getSeconds())
                        .toList());
    }
}
