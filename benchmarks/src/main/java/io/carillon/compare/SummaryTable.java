package io.carillon.compare;

import io.carillon.bench.picture.Numbers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The summary of the {@code standalone} and {@code quorum} workloads: a row per figure, and a
 * column per broker and group.
 */
record SummaryTable(Results results, List<LoadCase> loads) {
    // A workload's name is its group's, and one of these.
    static final String HIGHEST = "-max";
    static final String SLOW = "-200";
    static final String FAST = "-2k";
    static final String KILL = "-kill";

    private record Row(String title, String load, String key, double unit) {}

    private record Column(String broker, Section section) {
        String title() {
            return section.isClustered() ? broker : broker + ", standalone";
        }
    }

    /** Empty if none of those workloads ran. */
    String text() {
        List<Column> columns = new ArrayList<>();
        Set<String> measured = new HashSet<>();
        for (Section section : List.of(Section.STANDALONE, Section.QUORUM)) {
            List<LoadCase> group =
                    loads.stream().filter(load -> load.section() == section).toList();
            results.brokers(group).forEach(broker -> columns.add(new Column(broker, section)));
            group.forEach(load -> measured.add(load.name().substring(section.group().length())));
        }
        if (columns.isEmpty()) {
            return "";
        }
        List<String> head = new ArrayList<>(List.of(""));
        columns.forEach(column -> head.add(column.title()));
        MarkdownTable table = new MarkdownTable(1, head.toArray(String[]::new));
        for (Row row : rows(measured)) {
            List<String> cells = new ArrayList<>(List.of(row.title));
            for (Column column : columns) {
                String load = column.section.group() + row.load;
                cells.add(Numbers.brief(results.median(load, column.broker, row.key) / row.unit));
            }
            table.row(cells);
        }
        return table.text();
    }

    private static List<Row> rows(Set<String> measured) {
        List<Row> rows = new ArrayList<>();
        rows.add(new Row("highest rate, delivered per second", HIGHEST, "deliveredPerSecond", 1));
        rows.addAll(atRate("200/s", SLOW));
        String memory = measured.contains(HIGHEST) ? " after the highest rate" : "";
        rows.add(
                new Row(
                        "200/s: resident memory of all nodes" + memory + ", MiB",
                        SLOW,
                        "brokerResidentBytesAfter",
                        1 << 20));
        rows.addAll(atRate("2,000/s", FAST));
        rows.add(new Row("longest PUBACK wait after a kill, s", KILL, FailoverProbes.WAIT, 1e6));
        rows.removeIf(row -> !measured.contains(row.load));
        return rows;
    }

    private static List<Row> atRate(String rate, String load) {
        return List.of(
                new Row(rate + ": PUBACK p50, ms", load, "pubackMicrosP50", 1e3),
                new Row(rate + ": PUBACK p99, ms", load, "pubackMicrosP99", 1e3),
                new Row(rate + ": delivery p50, ms", load, "latencyMicrosP50", 1e3),
                new Row(rate + ": delivery p99, ms", load, "latencyMicrosP99", 1e3),
                new Row(
                        rate + ": CPU of all nodes, µs per message",
                        load,
                        Figure.DELIVERED.cpuKey(),
                        1));
    }
}
