package io.carillon.config.sink;

/** What happens to publishers when the queue of a sink or a client class is full. */
public enum WhenFull {
    /** They are held back, and nothing is acknowledged that the queue did not get. */
    SLOW,
    /** They notice nothing; the queue misses the message, which is counted. */
    DROP
}
