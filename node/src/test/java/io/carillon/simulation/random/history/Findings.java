package io.carillon.simulation.random.history;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The first violation of each check, and the rare states that were reached. */
public final class Findings {
    private final Map<Check, Violation> violations = new LinkedHashMap<>();
    private final Set<RareState> reached = EnumSet.noneOf(RareState.class);

    public final JudgedShares shares = new JudgedShares();

    /** The losses that full queues explain, of all receivers but the sink. */
    public long queueDrops;

    /** One instance of an obligation. Its excuses must not depend on whether it was met. */
    public final class Claim {
        private final Obligation obligation;
        private @Nullable Excuse excuse;

        private Claim(Obligation obligation) {
            this.obligation = obligation;
        }

        public Claim unless(boolean applies, Excuse reason) {
            if (applies && excuse == null) {
                excuse = reason;
            }
            return this;
        }

        /** Counts it, and reports it if it was neither met nor excused. */
        public void require(boolean met, Object... violation) {
            shares.count(obligation, excuse);
            if (!met && excuse == null) {
                report(obligation.check, violation);
            }
        }

        public boolean isExcused() {
            return excuse != null;
        }
    }

    public Claim owe(Obligation obligation) {
        return new Claim(obligation);
    }

    public void addAll(Findings other) {
        other.violations.forEach(violations::putIfAbsent);
        reached.addAll(other.reached);
        shares.add(other.shares);
    }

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
        return !violations.isEmpty();
    }
}
