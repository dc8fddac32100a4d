package io.carillon.apps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.apps.run.Result;
import io.carillon.apps.run.Scenario;
import io.carillon.testing.HarnessException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SuiteTableTest {
    private final Scenario scenario = new Scenario("demo", "", 10, 100, _ -> {});
    private final SuiteTable table = new SuiteTable(List.of(scenario));

    @Test
    void onlyTheBrokerUnderTestFailsTheSuite() {
        add("mosquitto", 9, 1);
        add("last:one", 9, 1);
        add("one", 10, 100);
        assertTrue(table.passed());

        add("three", 10, 101);
        assertFalse(table.passed());
        assertTrue(
                table.text().contains("**fails: throughput** | 10/s, 100 ms | **fails: delay** |"),
                table.text());
    }

    @Test
    void throughputIsComparedWithReleasesOfTheSameSize() {
        add("0279c897:one", 1_000, 1);
        add("0279c897:three", 100, 1);
        add("one", 890, 1);
        add("three", 91, 1);

        assertEquals(
                List.of("- `demo`, one node: 89 % of 0279c897, one node"),
                table.text().lines().filter(line -> line.startsWith("- ")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"two", "last", "a=127.0.0.1", "a=127.0.0.1:65536", "a=127.0.0.1:1883+"})
    void anInvalidBrokerIsRejected(String text) {
        assertThrows(HarnessException.class, () -> Column.parse(text));
    }

    private void add(String broker, double rate, double delayMillis) {
        table.add(
                Column.parse(broker),
                Map.of(
                        scenario,
                        new Result(rate, delayMillis, 0, Optional.empty()).judgeTiming(scenario)));
    }
}
