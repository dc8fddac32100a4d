package io.carillon.config.auth;

/** The policy for clients without credentials. */
public enum AnonymousPolicy {
    /** All. */
    TRUE,
    /** None. */
    FALSE,
    /**
     * Those whose connection has a loopback address at both ends, but neither web pages of other
     * hosts, for which a browser connects, nor clients that a proxy passes on.
     */
    LOOPBACK
}
