package io.carillon.simulation.random;

import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.JudgedShares;
import io.carillon.simulation.random.history.Miss;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.plan.Fault;
import io.carillon.simulation.random.plan.Feature;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The faults that a series of runs injected, and the states that they reached. Thread-safe. */
final class Summary {
    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private final Map<RareState, Integer> reached = new EnumMap<>(RareState.class);
    private final Map<Check, Integer> violated = new EnumMap<>(Check.class);
    final JudgedShares allRuns = new JudgedShares();
    final JudgedShares singleFaultRuns = new JudgedShares();
    final Rates<Degradation> degradations = new Rates<>("Degradation");
    private final Rates<Miss> misses = new Rates<>("Excused miss, and its cause");
    private long runs;
    private long millis;
    private long acknowledged;

    /** Adds a result, and returns the number of runs so far. */
    synchronized long add(Result result) {
        allRuns.add(result.shares());
        if (result.plan().has(Feature.SINGLE_FAULTS)) {
            singleFaultRuns.add(result.shares());
        }
        millis += result.millis();
        acknowledged += result.acknowledged();
        result.faults().forEach((fault, count) -> faults.merge(fault, count, Integer::sum));
        result.reached().forEach(state -> reached.merge(state, 1, Integer::sum));
        result.violations()
                .forEach(violation -> violated.merge(violation.check(), 1, Integer::sum));
        degradations.add(result.plan().seed(), result.degradations());
        misses.add(result.plan().seed(), result.misses());
        return ++runs;
    }

    synchronized long runs() {
        return runs;
    }

    synchronized long faults() {
        return faults.values().stream().mapToLong(Integer::longValue).sum();
    }

    synchronized List<Enum<?>> neverReached() {
        return Stream.<Enum<?>>concat(
                        Stream.of(Fault.values()).filter(each -> !faults.containsKey(each)),
                        Stream.of(RareState.values()).filter(each -> !reached.containsKey(each)))
                .toList();
    }

    private String judged() {
        StringBuilder table =
                new StringBuilder(
                        "%-25s %-17s %-17s %s%n"
                                .formatted(
                                        "Without a possible excuse",
                                        "single-fault runs",
                                        "all runs",
                                        "possible excuses"));
        for (Obligation each : Obligation.values()) {
            table.append(
                    "%-25s %3d %% of %-8d %3d %% of %-8d %s%n"
                            .formatted(
                                    each,
                                    singleFaultRuns.percent(each),
                                    singleFaultRuns.total(each),
                                    allRuns.percent(each),
                                    allRuns.total(each),
                                    allRuns.excuses(each)));
        }
        return table.toString();
    }

    @Override
    public synchronized String toString() {
        return judged()
                + misses
                + degradations
                + """
                Faults: %s
                Runs that reached: %s
                Never reached: %s
                Runs that violated: %s
                %d runs, %d simulated seconds, %d acknowledged messages, %d faults"""
                        .formatted(
                                faults,
                                reached,
                                neverReached(),
                                violated,
                                runs,
                                millis / 1_000,
                                acknowledged,
                                faults());
    }
}
