package io.carillon.config.node;

/** The policy of a full queue; either way one message is lost, counted and logged. */
public enum QueuePolicy {
    /** The new message does not enter. */
    REJECT_NEW,
    /** The oldest messages leave until the new one fits. */
    DROP_OLDEST
}
