package io.carillon.simulation.random.history;

/** A broken guarantee. */
public record Violation(Check check, String text) {
    @Override
    public String toString() {
        return check + ": " + text;
    }
}
