package io.carillon.simulation.matrix;

/** Drives one {@link Entry}. */
interface Source {
    int MESSAGES = 8;

    /** Runs before the condition begins, and subscribes the destination and the bystanders. */
    void prepare(Destination destination);

    /** Makes a message enter. An entry with one trigger for all fires it at number 0. */
    Outgoing emit(int number);

    default int count() {
        return MESSAGES;
    }
}
