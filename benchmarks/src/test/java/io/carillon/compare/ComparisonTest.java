package io.carillon.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ComparisonTest {
    @Test
    void everyOtherRoundGoesBackwards() {
        List<String> brokers = List.of("carillon", "released", "other");

        assertEquals(brokers, Comparison.inTurn(brokers, 1));
        assertEquals(List.of("other", "released", "carillon"), Comparison.inTurn(brokers, 2));
        assertEquals(brokers, Comparison.inTurn(brokers, 3));
    }
}
