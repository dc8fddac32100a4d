package io.carillon.check.campaign;

import io.carillon.check.campaign.Figures.Faults;
import io.carillon.check.campaign.Figures.Finding;
import io.carillon.check.campaign.Figures.Promise;
import io.carillon.compare.MarkdownTable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Renders figures as a Markdown page. */
final class Page {
    private static final double MILLIS_PER_HOUR = 3_600_000;
    private static final double SECONDS_PER_HOUR = 3_600;
    private static final double MILLIS_PER_SECOND = 1_000;

    private Page() {}

    static String of(Figures figures) {
        StringBuilder page = new StringBuilder("# What carillon-check has found\n\n");
        page.append("Written by `carillon-check --hours`. Each round has nodes, faults and clients")
                .append(" of its own, drawn from the campaign's seed.\n\n");
        figures.campaigns().forEach(each -> page.append("- ").append(each).append('\n'));
        page.append('\n').append(totals(figures));
        page.append("\n## Promises\n").append(promises(figures));
        page.append("\n## Rounds\n").append(rounds(figures));
        page.append("\n## Faults\n")
                .append("A fault is felt from its begin until every publisher has something")
                .append(" acknowledged that it sent since, so its own length is part of that.")
                .append(" Where that does not come before the next fault or the end of the load,")
                .append(" it took longer (>) than until then.\n")
                .append(faults(figures));
        page.append("\n## Findings\n").append(findings(figures.findings()));
        return page.toString();
    }

    private static String totals(Figures figures) {
        MarkdownTable table = new MarkdownTable(1, "", "All rounds");
        long rounds = figures.allRounds();
        table.row(List.of("rounds", count(rounds)));
        table.row(List.of("all was kept", count(rounds - figures.findings().size())));
        table.row(List.of("a promise was broken in", count(figures.broken())));
        table.row(List.of("not decided", count(figures.undecided())));
        table.row(List.of("hours", hours(figures.wallMillis() / MILLIS_PER_HOUR)));
        table.row(List.of("of these under load", hours(figures.loadSeconds() / SECONDS_PER_HOUR)));
        table.row(List.of("messages sent", count(eventCount(figures, "Sent"))));
        table.row(List.of("acknowledged", count(eventCount(figures, "Acknowledged"))));
        table.row(List.of("delivered", count(eventCount(figures, "Delivered"))));
        table.row(List.of("connections accepted", count(eventCount(figures, "Accepted"))));
        table.row(List.of("faults", count(eventCount(figures, "FaultBegan"))));
        table.row(List.of("promises checked", count(sum(figures, Promise::checked))));
        table.row(List.of("violations", count(sum(figures, Promise::violations))));
        return table.text();
    }

    private static long sum(Figures figures, ToLongFunction<Promise> of) {
        return figures.promises().values().stream().mapToLong(of).sum();
    }

    private static long eventCount(Figures figures, String kind) {
        return figures.events().getOrDefault(kind, 0L);
    }

    private static String promises(Figures figures) {
        MarkdownTable table = new MarkdownTable(1, "Promise", "Checked", "Broken", "In rounds");
        figures.promises()
                .forEach(
                        (promise, of) ->
                                table.row(
                                        List.of(
                                                promise,
                                                count(of.checked()),
                                                count(of.violations()),
                                                count(of.rounds()))));
        return table.text();
    }

    private static String rounds(Figures figures) {
        MarkdownTable table = new MarkdownTable(1, "Shape", "Rounds");
        figures.rounds().forEach((shape, rounds) -> table.row(List.of(shape, count(rounds))));
        return table.text();
    }

    private static String faults(Figures figures) {
        MarkdownTable table =
                new MarkdownTable(
                        1,
                        "Fault",
                        "Times",
                        "Felt for s: half at most",
                        "Longest",
                        "Longer than could be seen");
        figures.faults()
                .forEach(
                        (kind, of) ->
                                table.row(
                                        List.of(
                                                kind,
                                                count(of.count()),
                                                seconds(of, 0.5),
                                                seconds(of, 1),
                                                count(of.missedMillis().size()))));
        return table.text();
    }

    /** The recovery time at that quantile. */
    private static String seconds(Faults of, double share) {
        List<Felt> all =
                Stream.concat(
                                of.recoveredMillis().stream().map(each -> new Felt(each, "")),
                                of.missedMillis().stream().map(each -> new Felt(each, "> ")))
                        .sorted(Comparator.comparingLong(Felt::millis))
                        .toList();
        Felt last = all.get((int) ((all.size() - 1) * share));
        return String.format(Locale.ROOT, "%s%.1f", last.than, last.millis / MILLIS_PER_SECOND);
    }

    private record Felt(long millis, String than) {}

    private static String findings(List<Finding> findings) {
        if (findings.isEmpty()) {
            return "None.\n";
        }
        StringBuilder text = new StringBuilder();
        for (Finding each : findings) {
            text.append("\n**")
                    .append(each.round())
                    .append(each.decided() ? "" : ", not decided")
                    .append("**\n");
            each.what().forEach(what -> text.append("- ").append(what).append('\n'));
            text.append("\n      ").append(each.again()).append('\n');
        }
        return text.toString();
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String hours(double hours) {
        return String.format(Locale.ROOT, "%.2f", hours);
    }
}
