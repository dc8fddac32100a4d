package io.carillon.metrics;

import java.util.List;

/**
 * All numbers of one name, as Prometheus knows them.
 *
 * @param type as Prometheus calls it
 * @param labels beside {@code node}, which all have
 */
public record Family(String name, String type, List<String> labels, String help) {

    static Family of(Metric.Kind kind, String dottedName, List<String> labels, String help) {
        return new Family(
                dottedName.replace('.', '_') + (kind == Metric.Kind.COUNTER ? "_total" : ""),
                switch (kind) {
                    case COUNTER -> "counter";
                    case GAUGE -> "gauge";
                },
                labels,
                help);
    }
}
