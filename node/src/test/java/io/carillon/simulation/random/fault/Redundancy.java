package io.carillon.simulation.random.fault;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.simulation.random.history.RunContext;

/**
 * Whether the cluster can lose a node's data: not until it has recovered from the last such loss.
 */
final class Redundancy {
    private static final long RECOVERY_MILLIS = 3_000;

    private final RunContext run;
    private long spentAt = -NEVER;

    Redundancy(RunContext run) {
        this.run = run;
    }

    boolean isComplete() {
        return spentAt < 0 || run.timeline.afterCalm(spentAt, RECOVERY_MILLIS) < run.now();
    }

    boolean spend() {
        if (!isComplete()) {
            return false;
        }
        spentAt = run.now();
        return true;
    }
}
