package io.carillon.config.listener;

/** A TLS listener's demand for client certificates. */
public enum ClientAuth {
    /** It does not ask. */
    NONE,
    /** It asks, and serves clients without one as anonymous. */
    OPTIONAL,
    /** It refuses clients without one that its authority signed. */
    REQUIRED
}
