package io.carillon.simulation.random.history;

import java.util.Comparator;

/** An obligation that was not met, and the cause that permits that. */
public record Miss(Obligation obligation, Excuse cause) implements Comparable<Miss> {
    @Override
    public int compareTo(Miss other) {
        return Comparator.comparing(Miss::obligation)
                .thenComparing(Miss::cause)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return obligation + " " + cause;
    }
}
