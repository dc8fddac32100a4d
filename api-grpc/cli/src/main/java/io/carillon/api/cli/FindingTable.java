package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.Finding;
import java.util.List;

/** Findings, each with its fix. */
final class FindingTable {
    private FindingTable() {}

    static Table of(List<Finding> findings) {
        Table table = new Table("!", "!");
        for (Finding each : findings) {
            String nodes =
                    each.getNodesCount() == 0
                            ? ""
                            : " (" + String.join(", ", each.getNodesList()) + ")";
            table.row(
                    severity(each.getSeverity()), each.getId() + nodes + ": " + each.getMessage());
            table.row("", "Fix: " + each.getFix());
        }
        return table;
    }

    private static Cell severity(Finding.Severity severity) {
        return switch (severity) {
            case CRITICAL -> Cell.bad("Critical");
            case WARNING, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> Cell.notable("Warning");
            case ADVICE -> Cell.good("Advice");
        };
    }
}
