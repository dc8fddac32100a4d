package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import java.nio.file.Path;

/** The keys {@code acl.*}: what clients may do. */
public final class AclKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Path> FILE =
            KEYS.optional(
                    "acl.file",
                    Types.PATH,
                    "acl.yaml",
                    "File of access rules, read again when it changes: our own if it ends in"
                            + " .yaml, else Mosquitto's acl_file; what it does not allow is"
                            + " forbidden");

    private AclKeys() {}
}
