package io.carillon.simulation.random.history;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The first violation of each check, and the rare states that were reached. */
public final class Findings {
    private final Map<Check, Violation> violations = new LinkedHashMap<>();
    private final Set<RareState> reached = EnumSet.noneOf(RareState.class);

    /** The parts are joined with spaces. */
    public void report(Check check, Object... parts) {
        violations.computeIfAbsent(check, _ -> new Violation(check, Trace.join(parts)));
    }

    public void reach(RareState state) {
        reached.add(state);
    }

    public List<Violation> violations() {
        return List.copyOf(violations.values());
    }

    public Set<RareState> reached() {
        return reached;
    }

    public boolean hasFailed() {
        return violations.keySet().stream().anyMatch(check -> check.enforced);
    }
}
