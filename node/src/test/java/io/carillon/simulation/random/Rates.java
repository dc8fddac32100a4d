package io.carillon.simulation.random;

import io.carillon.simulation.random.history.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** How many runs had each kind of finding. One stall has many findings, so the rate counts runs. */
final class Rates<K extends Comparable<K>> {
    private static final int EXAMPLES = 3;

    private final String title;
    private final Map<K, SortedSet<Long>> seeds = new TreeMap<>();
    private final Map<K, Integer> findings = new TreeMap<>();
    private long runs;

    Rates(String title) {
        this.title = title;
    }

    void add(long seed, Map<K, List<Finding>> found) {
        runs++;
        found.forEach(
                (kind, all) -> {
                    seeds.computeIfAbsent(kind, _ -> new TreeSet<>()).add(seed);
                    findings.merge(kind, all.size(), Integer::sum);
                });
    }

    int affectedRuns() {
        Set<Long> all = new HashSet<>();
        seeds.values().forEach(all::addAll);
        return all.size();
    }

    @Override
    public String toString() {
        StringBuilder table =
                new StringBuilder("%-40s  runs  per run  findings  seeds\n".formatted(title));
        seeds.forEach(
                (kind, all) ->
                        table.append(row(kind, all.size(), findings.getOrDefault(kind, 0)))
                                .append("  ")
                                .append(all.stream().limit(EXAMPLES).toList())
                                .append('\n'));
        int total = findings.values().stream().mapToInt(Integer::intValue).sum();
        return table.append(row("any", affectedRuns(), total)).append('\n').toString();
    }

    private String row(Object kind, int affected, int found) {
        return String.format(
                Locale.ROOT,
                "%-40s %5d %8.4f %9d",
                kind,
                affected,
                (double) affected / Math.max(1, runs),
                found);
    }
}
