package io.carillon.clusterbench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class DurationsTest {

    @Test
    void percentilesAreTimesThatWereTaken() {
        Durations times = new Durations();
        for (int millis = 100; millis >= 1; millis--) {
            times.add(millis * 1_000_000L);
        }
        assertEquals(100, times.count());
        assertEquals("1.00", times.millis(1));
        assertEquals("50", times.millis(50));
        assertEquals("99", times.millis(99));
        assertEquals("100", times.millis(100));
    }

    @Test
    void ofOneTimeAllPercentilesAreTheSame() {
        Durations times = new Durations();
        times.add(1_234_000);
        assertEquals("1.23", times.millis(1));
        assertEquals("1.23", times.millis(100));
    }

    @Test
    void nothingMeasuredIsNothingSaid() {
        assertEquals("", new Durations().millis(50));
    }
}
