package io.carillon.simulation.random.fault;

import io.carillon.simulation.random.history.RunContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The faults that are in effect, each with its repair. */
final class Outages {
    private final RunContext run;
    private final Map<String, Runnable> repairs = new LinkedHashMap<>();

    Outages(RunContext run) {
        this.run = run;
    }

    /** Returns false, and does nothing, if the same fault is already in effect. */
    boolean begin(String what, long millis, Runnable fault, Runnable repair) {
        if (repairs.putIfAbsent(what, repair) != null) {
            return false;
        }
        note(what + " for " + millis + " ms", 0);
        fault.run();
        run.world.in(millis, () -> end(what, repair));
        return true;
    }

    /** Records a fault that ends by itself. */
    boolean note(String what, long millis) {
        run.trace.add("FAULT", what);
        run.timeline.disturb(run.now(), run.now() + millis);
        return true;
    }

    private void end(String what, Runnable repair) {
        if (repairs.remove(what, repair)) {
            note("ends: " + what, 0);
            repair.run();
        }
    }

    void endAll() {
        while (!repairs.isEmpty()) {
            new LinkedHashMap<>(repairs).forEach(this::end);
        }
    }

    boolean isEmpty() {
        return repairs.isEmpty();
    }

    /** Mostly short, so that the cluster makes progress, and sometimes beyond every timeout. */
    long drawMillis() {
        return 20 + run.world.upTo(run.any(List.of(300, 1_500, 1_500, 4_000, 4_000, 12_000)));
    }
}
