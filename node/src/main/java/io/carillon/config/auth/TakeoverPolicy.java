package io.carillon.config.auth;

/** The policy for taking over the durable session of a client id. */
public enum TakeoverPolicy {
    SAME_USER,
    ANY
}
