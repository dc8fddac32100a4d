package io.carillon.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.bench.picture.Shape;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tables and chart of a comparison whose outcomes are known. */
final class ComparisonTablesTest {
    private static final LoadCase PAIRS =
            LoadCase.timed("pairs-q1", "pairs q1", Section.TRANSIENT, "pairs --qos 1");

    private final Results results = new Results();
    private final ComparisonTables tables = new ComparisonTables(results, List.of(PAIRS));

    @Test
    void areOfMediansAndRatiosToCarillon() {
        add("carillon", 1, 100_000, 2.0);
        add("other", 1, 50_000, 8.0);
        add("carillon", 2, 120_000, 1.0);
        add("other", 2, 60_000, 6.0);

        String row = row(tables.section(Section.TRANSIENT), "other");
        assertEquals(
                List.of(
                        "pairs q1",
                        "other",
                        "55.0k (50.0k–60.0k)",
                        "0.50",
                        "7.00 (6.00–8.00)",
                        "5.00",
                        "16.0"),
                cells(row).subList(0, 7));
        assertEquals("0 / 2 / 0", cells(row).get(9));
        assertEquals("", tables.section(Section.DURABLE));
    }

    @Test
    void eachFigureStandsBesideItsBestPeer() {
        add("carillon", 1, 100, 2.0);
        add("carillon", 2, 120, 1.0);
        add("fast", 1, 500, 8.0);
        add("frugal", 1, 200, 0.5);
        add("relay", 1, 900, 0.1);
        add("previous", 1, 900, 0.1);
        results.add(Outcome.failed("pairs-q1", "broken", 1, "no command"));

        String table = new BestPeerTable(results, List.of(PAIRS), Set.of("previous")).text();

        assertEquals(
                List.of(
                        "pairs-q1",
                        "no",
                        "110 (100–120)",
                        "fast 500",
                        "1.50 (1.00–2.00)",
                        "frugal 0.50"),
                cells(row(table, "pairs-q1")));
    }

    /** The machine halves its speed between the two runs of the second round. */
    @Test
    void aRatioComparesRunsOfOneRound() {
        add("carillon", 1, 100_000, 1.0);
        add("other", 1, 100_000, 1.0);
        add("carillon", 2, 100_000, 1.0);
        add("other", 2, 50_000, 2.0);
        add("carillon", 3, 50_000, 2.0);
        add("other", 3, 50_000, 2.0);
        results.add(Outcome.failed("pairs-q1", "carillon", 4, "did not end in time"));
        add("other", 4, 50_000, 2.0);

        List<String> cells = cells(row(tables.section(Section.TRANSIENT), "other"));
        assertEquals(List.of("1.00", "2.00 (1.00–2.00)", "1.00"), cells.subList(3, 6));
    }

    @Test
    void sayWhatFailedAndWhatIsMissing() {
        add("carillon", 1, 100_000, 2.0);
        results.add(Outcome.failed("pairs-q1", "other", 1, "no command"));

        assertEquals("- other, pairs q1: no command\n", tables.complaints());
        assertEquals("–", cells(row(tables.section(Section.TRANSIENT), "other")).get(2));
        assertFalse(results.carillonFailed());
    }

    @Test
    void aFaultOfCarillonFailsTheComparison() {
        results.add(outcome("carillon", 1, Map.of("faults", List.of("1 messages were lost"))));

        assertTrue(results.carillonFailed());
        assertTrue(tables.complaints().contains("1 messages were lost"));
    }

    @Test
    void theChartHasABarForEachValue() {
        add("carillon", 1, 100_000, 2.0);
        add("other", 1, 50_000, 8.0);
        results.add(Outcome.failed("pairs-q1", "third", 1, "no command"));

        List<Shape> shapes = ComparisonPicture.of(results, List.of(PAIRS), "machine").shapes();

        // Two brokers with two bars, and a square in the legend for each of three.
        assertEquals(7, shapes.stream().filter(Shape.Area.class::isInstance).count());
    }

    @Test
    void theSummaryHasStandaloneBrokersBesideClusters() {
        addRate("standalone-max", "carillon", 300);
        addRate("standalone-max", "mosquitto", 200);
        addRate("quorum-max", "carillon", 100);

        String table = new SummaryTable(results, LoadCases.all(new Options())).text();

        assertEquals(
                List.of("", "carillon, standalone", "mosquitto, standalone", "carillon"),
                cells(table.lines().findFirst().orElseThrow()));
        assertEquals(List.of("300", "200", "100"), cells(row(table, "highest")).subList(1, 4));
    }

    private void addRate(String load, String broker, double rate) {
        RunReport report = new RunReport(Map.of("deliveredPerSecond", rate));
        results.add(new Outcome(load, broker, 1, Optional.of(report), "", 0, 0));
    }

    @Test
    void aRowThatDoesNotFitIsRefused() {
        MarkdownTable table = new MarkdownTable(1, "a", "b");

        assertThrows(IllegalArgumentException.class, () -> table.row(List.of("1")));
        assertEquals(
                """
                | a    |  b |
                | ---- | -: |
                | x\\|y |  1 |
                """,
                table.row(List.of("x|y", "1")).text());
    }

    private void add(String broker, int round, double rate, double cpu) {
        results.add(
                outcome(
                        broker,
                        round,
                        Map.of(
                                "deliveredPerSecond", rate,
                                "brokerCpuMicrosPerMessage", cpu,
                                "lost", 0,
                                "doubled", 1,
                                "reordered", 0)));
    }

    private static Outcome outcome(String broker, int round, Map<String, ?> values) {
        Optional<RunReport> report = Optional.of(new RunReport(values));
        return new Outcome("pairs-q1", broker, round, report, "", 16 << 20, 0);
    }

    private static String row(String table, String broker) {
        return table.lines().filter(line -> line.contains("| " + broker)).findFirst().orElseThrow();
    }

    private static List<String> cells(String row) {
        return List.of(row.substring(1).split("\\|")).stream().map(String::strip).toList();
    }
}
