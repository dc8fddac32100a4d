package io.carillon.simulation.random.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first violation of each check, all degradations and excused misses, and the rare states that
 * were reached.
 */
public final class Findings {
    private final Map<Check, Finding> violations = new LinkedHashMap<>();
    private final Map<Degradation, List<Finding>> degradations = new EnumMap<>(Degradation.class);
    private final Map<Miss, List<Finding>> misses = new TreeMap<>();
    private final Set<RareState> reached = EnumSet.noneOf(RareState.class);

    public final JudgedShares shares = new JudgedShares();

    /** The losses that full queues explain, of all receivers but the sink. */
    public long queueDrops;

    /** One instance of an obligation. An excuse does not exempt it, but explains a miss. */
    public final class Claim {
        private final Obligation obligation;
        private @Nullable Excuse excuse;
        private @Nullable Degradation degradation;

        private Claim(Obligation obligation) {
            this.obligation = obligation;
        }

        public Claim unless(boolean applies, Excuse reason) {
            if (applies && excuse == null) {
                excuse = reason;
            }
            return this;
        }

        /**
         * Makes a miss a degradation instead of a violation.
         *
         * @param applies whether it was near a fault and has healed; see {@link FaultPeriods}
         */
        public Claim degradesIf(boolean applies, Degradation kind) {
            if (applies && degradation == null) {
                degradation = kind;
            }
            return this;
        }

        /** Judges the obligation. A miss is excused, a degradation, or else a violation. */
        public void require(boolean met, Object... parts) {
            shares.count(obligation, excuse);
            if (met) {
                return;
            }
            if (excuse != null) {
                instancesOf(new Miss(obligation, excuse))
                        .add(new Finding(obligation.check, Trace.join(parts)));
            } else if (degradation == null) {
                report(obligation.check, parts);
            } else {
                degrade(degradation, obligation.check, parts);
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
        other.degradations.forEach((kind, all) -> instancesOf(kind).addAll(all));
        other.misses.forEach((kind, all) -> instancesOf(kind).addAll(all));
        reached.addAll(other.reached);
        shares.add(other.shares);
    }

    /** Reports a violation. The parts are joined with spaces. */
    public void report(Check check, Object... parts) {
        violations.computeIfAbsent(check, _ -> new Finding(check, Trace.join(parts)));
    }

    public void degrade(Degradation kind, Check check, Object... parts) {
        instancesOf(kind).add(new Finding(check, Trace.join(parts)));
    }

    private List<Finding> instancesOf(Degradation kind) {
        return degradations.computeIfAbsent(kind, _ -> new ArrayList<>());
    }

    private List<Finding> instancesOf(Miss kind) {
        return misses.computeIfAbsent(kind, _ -> new ArrayList<>());
    }

    public void reach(RareState state) {
        reached.add(state);
    }

    public List<Finding> violations() {
        return List.copyOf(violations.values());
    }

    public Map<Degradation, List<Finding>> degradations() {
        return degradations;
    }

    public Map<Miss, List<Finding>> misses() {
        return misses;
    }

    public List<Finding> all() {
        return Stream.concat(
                        violations.values().stream(),
                        degradations.values().stream().flatMap(List::stream))
                .toList();
    }

    public Set<RareState> reached() {
        return reached;
    }

    public boolean hasFailed() {
        return !violations.isEmpty();
    }
}
