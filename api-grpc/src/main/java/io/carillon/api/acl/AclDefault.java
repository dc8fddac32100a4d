package io.carillon.api.acl;

/** What the node and {@code carillonctl} share about the choice of the ACL's default. */
public final class AclDefault {
    /**
     * The error for a new allow rule while no default is chosen. A dry run returns it as a warning,
     * because the same apply may choose one.
     */
    public static final String NOT_CHOSEN =
            "an allow rule confines no client while all topics are allowed by default, so choose the default first"
                    + " (allowByDefault or denyByDefault in the access settings)."
                    + " To keep allowing what no rule denies: carillonctl access set --default allow."
                    + " To allow only what rules allow: carillonctl access set --default deny";

    private AclDefault() {}
}
