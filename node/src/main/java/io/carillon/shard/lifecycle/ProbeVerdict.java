package io.carillon.shard.lifecycle;

/** What a CONNECT may do, once {@link ConnectProbes} knows the state of its client. */
public enum ProbeVerdict {
    PROCEED,
    /** It may use the session, but a current connection may be the client's later one. */
    NO_TAKEOVER,
    ABANDONED
}
