package io.carillon.apps;

import io.carillon.apps.run.Result;
import io.carillon.apps.run.Scenario;
import io.carillon.compare.MarkdownTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The results as Markdown: the table, each failure, and throughput that fell since a release. */
final class SuiteTable {
    private static final double THROUGHPUT_TARGET = 0.9;

    private final List<Scenario> scenarios;
    private final Map<Column, Map<Scenario, Result>> columns = new LinkedHashMap<>();

    SuiteTable(List<Scenario> scenarios) {
        this.scenarios = scenarios;
    }

    void add(Column column, Map<Scenario, Result> results) {
        columns.put(column, results);
    }

    boolean passed() {
        return columns.keySet().stream()
                .filter(column -> !column.isReference())
                .allMatch(
                        column ->
                                scenarios.stream()
                                        .allMatch(scenario -> result(column, scenario).passed()));
    }

    String text() {
        MarkdownTable table =
                new MarkdownTable(
                        1,
                        Stream.concat(
                                        Stream.of("Scenario"),
                                        columns.keySet().stream().map(Column::title))
                                .toArray(String[]::new));
        List<String> failures = new ArrayList<>();
        List<String> slower = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            List<String> row = new ArrayList<>(List.of(scenario.name()));
            for (Column column : columns.keySet()) {
                Result result = result(column, scenario);
                String subject = "- `%s`, %s: ".formatted(scenario.name(), column.title());
                row.add(cell(column, result));
                result.violation()
                        .ifPresent(violation -> failures.add(subject + violation.getMessage()));
                for (Column other : columns.keySet()) {
                    Result baseline = result(other, scenario);
                    if (isBaseline(other, column)
                            && result.passed()
                            && baseline.passed()
                            && result.rate() < THROUGHPUT_TARGET * baseline.rate()) {
                        slower.add(
                                subject
                                        + "%.0f %% of %s"
                                                .formatted(
                                                        100 * result.rate() / baseline.rate(),
                                                        other.title()));
                    }
                }
            }
            table.row(row);
        }
        return table.text()
                + section("Failures", failures)
                + section("Below 90 % of a release's throughput", slower);
    }

    private Result result(Column column, Scenario scenario) {
        return Objects.requireNonNull(columns.getOrDefault(column, Map.of()).get(scenario));
    }

    private static boolean isBaseline(Column other, Column column) {
        return other.isReference()
                && !column.isReference()
                && !hasFaults(column)
                && other instanceof Column.Carillon release
                && column instanceof Column.Carillon build
                && release.topology() == build.topology();
    }

    private static boolean hasFaults(Column column) {
        return column instanceof Column.Carillon carillon
                && carillon.topology() == Column.Topology.FAULTS;
    }

    private static String cell(Column column, Result result) {
        if (!result.passed()) {
            return "**fails: "
                    + result.violation().orElseThrow().kind().name().toLowerCase(Locale.ROOT)
                    + "**";
        }
        String delay = String.format(Locale.ROOT, "%,.0f ms", Math.ceil(result.delayMillis()));
        if (hasFaults(column)) {
            return result.lostRounds() == 0
                    ? delay
                    : result.lostRounds() + " interrupted, " + delay;
        }
        return String.format(Locale.ROOT, "%,.0f/s, %s", result.rate(), delay);
    }

    private static String section(String title, List<String> lines) {
        return lines.isEmpty() ? "" : "\n## " + title + "\n" + String.join("\n", lines) + "\n";
    }
}
