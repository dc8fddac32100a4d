package io.carillon.loop;

import java.time.InstantSource;

/**
 * The time of day that deadlines go by which outlive a process: of sessions, messages, wills and
 * bans. New deadlines are reckoned from {@link #millis}, and judged by the methods here: where a
 * clock leaves a doubt, they come late. Any thread.
 */
public interface TimeOfDay extends InstantSource {
    /** The earliest time that it can be. */
    default long earliestMillis() {
        return millis();
    }

    /** True if timers must not fire, as in the rehearsal of a restore. */
    default boolean timersPaused() {
        return false;
    }

    /** True if a deadline has passed for sure: what it ends may be deleted. */
    default boolean hasPassed(long deadlineMillis) {
        return deadlineMillis <= earliestMillis();
    }

    /**
     * By how much the earliest time has skipped forward since the process began, in all: deadlines
     * that were reckoned before come too early by that.
     */
    default long skippedMillis() {
        return 0;
    }
}
