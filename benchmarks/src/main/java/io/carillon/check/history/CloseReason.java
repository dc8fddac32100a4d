package io.carillon.check.history;

/** The way a connection ended, as its client saw it. */
public enum CloseReason {
    /** The client sent DISCONNECT, and the broker closed the connection. */
    GOODBYE,
    /** The client sent DISCONNECT, and the connection was not closed in time. */
    GOODBYE_UNHEARD,
    /** The client closed it without DISCONNECT. */
    DROPPED,
    /** The client closed it, because nothing arrived any more. */
    SILENT,
    /** The broker or the network closed it. */
    CLOSED,
    /** The client closed it long after connecting again, because the broker had not. */
    LEFT_OPEN
}
