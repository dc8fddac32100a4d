package io.carillon.check.history;

/** A node's response to a credential or permission. */
public enum ProbeOutcome {
    ALLOWED,
    DENIED,
    /** Proves nothing: the node was down, timed out, or refused for another reason. */
    UNAVAILABLE
}
