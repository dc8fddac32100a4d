package io.carillon.simulation.random.history;

/** Something that the broker owes many times in a run. Each instance is judged or excused. */
public enum Obligation {
    FAILOVER(Check.P9_FAILOVER),
    RECOVERY(Check.LIVENESS);

    final Check check;

    Obligation(Check check) {
        this.check = check;
    }
}
