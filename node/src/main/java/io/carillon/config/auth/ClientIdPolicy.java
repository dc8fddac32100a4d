package io.carillon.config.auth;

/** The policy that ties client ids to users. */
public enum ClientIdPolicy {
    /** Any client ID that no other user has. */
    ANY,
    /** The user name. */
    USER,
    /** The user name, optionally with a suffix that starts with a non-alphanumeric character. */
    USER_PREFIX
}
