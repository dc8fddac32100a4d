package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;

/** The keys {@code sys.*}: the topics under {@code $SYS}. */
public final class SysKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Long> INTERVAL =
            KEYS.of(
                    "sys.interval",
                    Units.orWord("off", 0, Units.millis("1s", "1d")),
                    "10s",
                    "Update interval of the $SYS topics; off disables them");

    public static final Key<Boolean> PRESENCE =
            KEYS.clusterWide(
                    "sys.presence",
                    Types.BOOLEAN,
                    "false",
                    "Publish an event to $SYS/presence/CLIENT when a client connects or disconnects");

    private SysKeys() {}
}
