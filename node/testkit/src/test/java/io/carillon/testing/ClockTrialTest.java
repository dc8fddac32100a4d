package io.carillon.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockTrialTest {
    private static final long NOW_MILLIS = 1_000_000_000;

    /** Three hours are 10,800,000 ms; a slow machine makes a wait longer, never shorter. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1010800000 200  | ''",
                "1010900000 9000 | ''",
                "1010800000 0    | a wait of 200 ms takes 0 ms",
                "1000000100 200  | 'its clock is 100 ms ahead, not 10800000'",
                "ld.so: no library | it says ld.so: no library",
            })
    void onlyTheClockIsToBeWrong(String said, String wrong) {
        assertEquals(wrong, ClockTrial.findProblem(said, NOW_MILLIS));
    }
}
