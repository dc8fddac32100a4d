package io.carillon.config.auth;

/** The policy that ties client ids to users. */
public enum ClientIdPolicy {
    /** All that no other user has. */
    ANY,
    /** Its user name. */
    USER,
    /** Its user name, also with more behind a character that is neither letter nor digit. */
    USER_PREFIX
}
