package io.carillon.check.judge;

import io.carillon.check.history.Event;
import java.util.List;

/** Checks one promise against a history: observes all events in order, then decides. One thread. */
interface Rule {
    /** What is promised, in a line. */
    String promise();

    void observe(Event event);

    /** All has been seen. What was broken goes to the findings that it was made with. */
    void end();

    /** How many times it could have been broken. */
    long checked();

    /** The reasons why the run does not decide this promise; empty if it does. */
    default List<String> inconclusive() {
        return List.of();
    }
}
