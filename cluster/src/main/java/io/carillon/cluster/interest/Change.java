package io.carillon.cluster.interest;

/** A change to the strings that a source wants. */
public sealed interface Change {
    String string();

    /** Adds the string, or replaces its attributes. */
    record Add(String string, Attributes attributes) implements Change {}

    record Remove(String string) implements Change {}
}
