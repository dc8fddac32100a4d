package io.carillon.config.sink;

/** What happens to publishers when a sink's queue is full. */
public enum WhenFull {
    /** They are held back, and nothing is acknowledged that the sink did not get. */
    SLOW,
    /** They notice nothing; the sink misses the message, which is counted. */
    DROP
}
