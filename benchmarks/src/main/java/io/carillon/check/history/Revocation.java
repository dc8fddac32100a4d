package io.carillon.check.history;

/** How a user loses access. */
public enum Revocation {
    DELETE_USER,
    DISABLE_USER,
    CHANGE_PASSWORD,
    USER_RULE,
    GROUP_RULE;

    /** Whether the user may still connect, and only loses the permission to publish. */
    public boolean isRule() {
        return this == USER_RULE || this == GROUP_RULE;
    }
}
