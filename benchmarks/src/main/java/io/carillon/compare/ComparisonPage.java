package io.carillon.compare;

import io.carillon.bench.report.Machine;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result page of a comparison: setup, machine, tables and errors.
 *
 * @param missing brokers that were not available, with the reason
 */
record ComparisonPage(
        Options options,
        String began,
        Machine machine,
        List<Broker> brokers,
        Map<String, String> missing,
        Results results,
        ComparisonTables tables) {

    String text() {
        StringBuilder page = new StringBuilder();
        page.append("<!-- Written by benchmarks/compare. -->\n").append(header()).append('\n');
        MarkdownTable who = new MarkdownTable(3, "broker", "version", "keeps messages");
        brokers.forEach(b -> who.row(List.of(b.name(), b.version(), b.storage())));
        options.given.forEach(b -> who.row(List.of(b.name(), "–", "at " + b.address())));
        page.append(who.text()).append('\n');
        missing.forEach((name, why) -> page.append(missingBroker(name, why)));
        appendSection(page, "Summary", new SummaryTable(results, tables.loads()).text());
        appendSection(
                page,
                "Beside the best peer",
                new BestPeerTable(results, tables.loads(), options.builds.keySet()).text());
        for (Section section : Section.values()) {
            appendSection(page, section.title(), tables.section(section));
        }
        appendSection(
                page, "Memory %d s after the loads".formatted(options.rest()), tables.atRest());
        appendSection(page, "What went wrong", tables.complaints());
        return page.append(idleCpuNote()).toString();
    }

    private String header() {
        return """
        Measured %s: %d cores of %s, %s, %s. %s of %d s after %s;
        64 bytes, MQTT 3.1.1, up to %d messages in flight per publisher.
        """
                .formatted(
                        began,
                        machine.cores(),
                        machine.processor(),
                        machine.kernel(),
                        machine.jdk(),
                        options.rounds() == 1
                                ? "One round"
                                : "Medians and ranges of " + options.rounds() + " rounds",
                        options.seconds(),
                        options.steady() == 0
                                ? options.warmup() + " s of load"
                                : "the broker has stopped getting faster",
                        options.window);
    }

    private static String missingBroker(String name, String why) {
        return "Without %s: %s.%n%n".formatted(name, why.strip().replaceAll("\\s*\n\\s*", " "));
    }

    private String idleCpuNote() {
        double cores = results.othersCores();
        return String.format(
                Locale.ROOT,
                "%nWhile one broker was measured, the others together used at most %.3f cores%s.%n",
                cores,
                cores > BrokerPool.IDLE_CORES_MAX ? ", WHICH IS TOO MUCH: measure again" : "");
    }

    private static void appendSection(StringBuilder page, String title, String text) {
        if (!text.isEmpty()) {
            page.append("\n### ").append(title).append("\n\n").append(text);
        }
    }
}
