package io.carillon.api.cli.importer;

import io.carillon.api.v1.ImportReport;
import io.carillon.api.v1.ImportResult.Outcome;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/** What comes over and what does not: a line for each kind of thing, outcome and reason. */
public final class Findings {
    private static final int NAMES_MAX = 100;

    private record Key(String kind, Outcome outcome, String reason) {}

    private final Map<Key, ImportReport.Line.Builder> lines = new LinkedHashMap<>();
    private long refusals;

    public void imported(String kind, String name) {
        add(kind, name, Outcome.IMPORTED, "");
    }

    /** It comes over, and means something else here. */
    public void changed(String kind, String name, String how) {
        add(kind, name, Outcome.CHANGED, how);
    }

    public void leftOut(String kind, String name, String reason) {
        add(kind, name, Outcome.LEFT_OUT, reason);
    }

    void add(String kind, String name, Outcome outcome, String reason) {
        add(kind, name, outcome, reason, 1);
    }

    /** Counts several things under one name, such as the messages of a client. */
    void add(String kind, String name, Outcome outcome, String reason, long count) {
        if (count == 0) {
            return;
        }
        ImportReport.Line.Builder line =
                lines.computeIfAbsent(
                        new Key(kind, outcome, reason),
                        _ ->
                                ImportReport.Line.newBuilder()
                                        .setKind(kind)
                                        .setOutcome(outcome)
                                        .setReason(reason));
        line.setCount(line.getCount() + count);
        if (line.getNamesCount() < NAMES_MAX && !line.getNamesList().contains(name)) {
            line.addNames(name);
        }
        refusals += outcome == Outcome.REFUSED ? count : 0;
    }

    /** How many things can come over once a cause is mended. */
    public long refusals() {
        return refusals;
    }

    public ImportReport report(boolean dryRun) {
        return ImportReport.newBuilder()
                .setDryRun(dryRun)
                .addAllLines(
                        lines.values().stream()
                                .map(ImportReport.Line.Builder::build)
                                .sorted(Comparator.comparingInt(ImportReport.Line::getOutcomeValue))
                                .toList())
                .build();
    }
}
