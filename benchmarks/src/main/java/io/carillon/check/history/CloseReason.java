package io.carillon.check.history;

/** The way a connection ended, as its client saw it. */
public enum CloseReason {
    /** The client said DISCONNECT, and the broker closed it. */
    GOODBYE,
    /** The client said DISCONNECT, and did not see it closed in time. */
    GOODBYE_UNHEARD,
    /** The client closed it without a word. */
    DROPPED,
    /** The client closed it, as nothing came any more. */
    SILENT,
    /** The broker or the system in between closed it. */
    CLOSED,
    /** The client closed it long after it had another one; the broker had not. */
    LEFT_OPEN
}
