package io.carillon.api.server;

import io.carillon.api.v1.Finding;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds and merges findings. */
public final class Findings {
    private Findings() {}

    public static Finding critical(String id, String message, String fix) {
        return of(Finding.Severity.CRITICAL, id, message, fix);
    }

    public static Finding warning(String id, String message, String fix) {
        return of(Finding.Severity.WARNING, id, message, fix);
    }

    public static Finding advice(String id, String message, String fix) {
        return of(Finding.Severity.ADVICE, id, message, fix);
    }

    public static Finding of(Finding.Severity severity, String id, String message, String fix) {
        return Finding.newBuilder()
                .setSeverity(severity)
                .setId(id)
                .setMessage(message)
                .setFix(fix)
                .build();
    }

    /** Attributes findings to a node. */
    public static List<Finding> on(String node, List<Finding> findings) {
        return findings.stream().map(each -> each.toBuilder().addNodes(node).build()).toList();
    }

    /** Joins findings that differ only in their nodes, and puts the most severe first. */
    public static List<Finding> merge(List<Finding> findings) {
        Map<Finding, Finding.Builder> merged = new LinkedHashMap<>();
        for (Finding each : findings) {
            merged.computeIfAbsent(each.toBuilder().clearNodes().build(), Finding::toBuilder)
                    .addAllNodes(each.getNodesList());
        }
        return merged.values().stream()
                .map(Finding.Builder::build)
                .sorted(Comparator.comparingInt(Finding::getSeverityValue).reversed())
                .toList();
    }
}
