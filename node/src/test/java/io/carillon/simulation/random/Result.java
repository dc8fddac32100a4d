package io.carillon.simulation.random;

import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.Finding;
import io.carillon.simulation.random.history.JudgedShares;
import io.carillon.simulation.random.history.Miss;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.plan.Fault;
import io.carillon.simulation.random.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of a run.
 *
 * @param hash a hash of all that clients received, and when
 * @param trace empty unless it was requested
 */
record Result(
        Plan plan,
        long hash,
        long millis,
        long acknowledged,
        Map<Fault, Integer> faults,
        Set<RareState> reached,
        JudgedShares shares,
        List<Finding> violations,
        Map<Degradation, List<Finding>> degradations,
        Map<Miss, List<Finding>> misses,
        List<String> trace) {
    Optional<Finding> failure() {
        return violations.stream().findFirst();
    }

    Optional<Finding> firstFinding() {
        return failure().or(() -> degradations.values().stream().map(List::getFirst).findFirst());
    }

    Optional<Finding> violationOf(Check check) {
        return violations.stream().filter(each -> each.check() == check).findFirst();
    }
}
