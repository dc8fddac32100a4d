package io.carillon.loop;

/** A loop as its creator sees it. */
public interface OwnedLoop extends Loop, AutoCloseable {
    /** Tasks that threw so far. Any thread. */
    long failures();

    /** Runs what is queued, drops the timers and stops. */
    @Override
    void close();
}
