package io.carillon.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.apps.scenario.Scenarios;
import io.carillon.generated.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the README's table from the summary of the published comparison. */
final class ReadmeFiguresTest {
    /**
     * @param title in the summary
     * @param acknowledged where a message is when its PUBACK is sent
     */
    private record Column(String title, String heading, String acknowledged) {}

    /**
     * @param title the start of its title in the summary
     */
    private record Row(String title, String heading) {}

    private static final List<Column> COLUMNS =
            List.of(
                    new Column("carillon, standalone", "Carillon, 1 node", "on disk"),
                    new Column("mosquitto, standalone", "Mosquitto", "in memory"),
                    new Column("carillon", "Carillon, 3 nodes", "on 2 disks"),
                    new Column("rabbitmq-server", "RabbitMQ, 3 nodes", "on 2 disks"));

    private static final List<Row> ROWS =
            List.of(
                    new Row("highest rate", "Most messages delivered per second"),
                    new Row("200/s: PUBACK p50", "At 200/s: median PUBACK, ms"),
                    new Row("200/s: PUBACK p99", "At 200/s: p99 PUBACK, ms"),
                    new Row("200/s: CPU", "At 200/s: CPU per message, µs"),
                    new Row("2,000/s: PUBACK p50", "At 2,000/s: median PUBACK, ms"),
                    new Row("2,000/s: PUBACK p99", "At 2,000/s: p99 PUBACK, ms"),
                    new Row("2,000/s: CPU", "At 2,000/s: CPU per message, µs"),
                    new Row("200/s: resident memory", "Memory after the highest rate, MiB"),
                    new Row("longest PUBACK wait", "Longest PUBACK wait after `kill -9`, s"));

    @Test
    void theReadmeQuotesThePublishedComparison() throws IOException {
        String page = Files.readString(Path.of("results/comparison.md")).replaceAll(" +", " ");
        String text = caption(page) + "\n\n" + table(find("^### Summary\n\n((\\|.*\n)+)", page));

        GeneratedFile readme = GeneratedFile.of(getClass(), "README.md");
        String old = Files.readString(readme.path());
        readme.assertText(old.replace(find("ReadmeFiguresTest.*\n(.+\n\n(\\|.*\n)+)", old), text));
    }

    private static String caption(String page) {
        String brokers = find("^(\\| broker (.+\n)+)", page);
        String peers =
                Stream.of("Mosquitto", "RabbitMQ")
                        .filter(name -> brokers.contains(name.toLowerCase(Locale.ROOT)))
                        .map(name -> name + find("(?i)^\\| " + name + "\\S* \\|( \\S+)", brokers))
                        .collect(Collectors.joining(" and "));
        return "%s of Carillon %s beside %s, on %s."
                .formatted(
                        page.contains("One round") ? "A single run" : "Medians",
                        find("^\\| carillon \\| (.*?) \\|", brokers),
                        peers,
                        find("^Measured \\S+ (.*?),", page));
    }

    private static String table(String summary) {
        List<String> titles = cells(summary, "\\| carillon");
        List<Column> columns = COLUMNS.stream().filter(c -> titles.contains(c.title)).toList();
        StringBuilder text = new StringBuilder(line("", columns.stream().map(Column::heading)));
        text.append("|---|").append("--:|".repeat(columns.size())).append('\n');
        text.append(line("An acknowledged message is", columns.stream().map(Column::acknowledged)));
        for (Row row : ROWS) {
            List<String> cells = cells(summary, row.title);
            text.append(
                    line(
                            row.heading,
                            columns.stream().map(c -> inFull(cells.get(titles.indexOf(c.title))))));
        }
        return text.toString();
    }

    /** Writes 2.21k as 2,210. */
    private static String inFull(String figure) {
        String scientific = figure.replace("k", "e3").replace("M", "e6");
        return scientific.equals(figure)
                ? figure
                : String.format(Locale.ROOT, "%,.0f", Double.parseDouble(scientific));
    }

    private static List<String> cells(String table, String start) {
        return List.of(find("^(\\| " + start + ".*)", table).split(" ?\\| ?"));
    }

    private static String line(String heading, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + heading + " | ", " |\n"));
    }

    @Test
    void theReadmeCountsTheApplicationPatterns() throws IOException {
        GeneratedFile readme = GeneratedFile.of(getClass(), "README.md");
        String old = Files.readString(readme.path());
        readme.assertText(
                old.replace(
                        find("(runs \\d+ patterns)", old),
                        "runs " + Scenarios.ALL.size() + " patterns"));
    }

    private static String find(String regex, String text) {
        Matcher matcher = Pattern.compile(regex, Pattern.MULTILINE).matcher(text);
        assertTrue(matcher.find(), "nothing matches " + regex);
        return matcher.group(1);
    }
}
