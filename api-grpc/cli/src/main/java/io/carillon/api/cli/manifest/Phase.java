package io.carillon.api.cli.manifest;

/**
 * The phases of an apply, in order. Users are changed while groups, rules and settings allow only
 * what both the old and the new state allow.
 */
enum Phase {
    /** First, so that a revoked client gets no access while the rest is applied. */
    REVOKE,
    /** Early, because the node accepts new allow rules only once the default is chosen. */
    CHOOSE_DEFAULT,
    RESTRICT,
    DELETE_USERS,
    DISABLE_USERS,
    /** Before their members join, so that moving to a new group leaves no gap. */
    CREATE_GROUPS,
    UPDATE_USERS,
    /** After their members have left, for the same reason. */
    DELETE_GROUPS,
    CREATE_USERS,
    GRANT,
    PUT_CONNECTORS,
    DELETE_CONNECTORS,
    LABEL,
    /** Last, because the token that runs the apply is needed until the end. */
    OWN_TOKEN
}
