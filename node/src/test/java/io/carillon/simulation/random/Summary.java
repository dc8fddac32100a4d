package io.carillon.simulation.random;

import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.plan.Fault;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a series of runs injected and reached. Any thread may add to it. */
final class Summary {
    private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
    private final Map<RareState, Integer> reached = new EnumMap<>(RareState.class);
    private final Map<Check, Integer> violated = new EnumMap<>(Check.class);
    private long runs;
    private long millis;
    private long acknowledged;

    synchronized void add(Result result) {
        runs++;
        millis += result.millis();
        acknowledged += result.acknowledged();
        result.faults().forEach((fault, count) -> faults.merge(fault, count, Integer::sum));
        result.reached().forEach(state -> reached.merge(state, 1, Integer::sum));
        result.violations()
                .forEach(violation -> violated.merge(violation.check(), 1, Integer::sum));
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

    @Override
    public synchronized String toString() {
        return """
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
