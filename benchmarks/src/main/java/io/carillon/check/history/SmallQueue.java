package io.carillon.check.history;

import java.util.Locale;

/** A queue that the checker keeps filling up. */
public enum SmallQueue {
    WORK_QUEUE,
    SINK,
    SESSION;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
