package io.carillon.shard.api;

/** The state of a client whose CONNECT is not answered yet. */
public enum Liveness {
    /** It waits for CONNACK. */
    WAITING,
    /** It sent all its packets, including DISCONNECT, and closed without waiting for CONNACK. */
    FINISHED,
    /** It has given up. */
    GONE
}
