package io.carillon.check.judge;

import io.carillon.check.history.Event;

/** Checks one promise against a history: observes all events in order, then decides. One thread. */
interface Rule {
    /** What is promised, in a line. */
    String promise();

    void observe(Event event);

    /** All has been seen. What was broken goes to the findings that it was made with. */
    void end();

    /** How many times it could have been broken. */
    long checked();
}
