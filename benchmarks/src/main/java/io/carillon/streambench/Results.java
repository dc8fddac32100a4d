package io.carillon.streambench;

import io.carillon.compare.MarkdownTable;
import java.util.List;
import java.util.Locale;

/** Prints figures as they are measured, and collects them as a Markdown table. */
final class Results {
    private final MarkdownTable table = new MarkdownTable(1, "measurement", "value", "target");
    private boolean missed;

    void figure(String name, String value) {
        add(List.of(name, value, ""));
    }

    void figure(String name, double value) {
        figure(name, format(value));
    }

    void target(String name, double value, double max) {
        boolean met = value <= max;
        missed |= !met;
        add(List.of(name, format(value), "at most " + max + (met ? ": met" : ": MISSED")));
    }

    void incomplete(String cause) {
        missed = true;
        add(List.of(cause, "", "INCOMPLETE"));
    }

    private void add(List<String> row) {
        System.err.println(String.join("  ", row));
        table.row(row);
    }

    private static String format(double value) {
        return String.format(Locale.ROOT, "%,.2f", value);
    }

    boolean missedATarget() {
        return missed;
    }

    String text() {
        return table.text();
    }
}
