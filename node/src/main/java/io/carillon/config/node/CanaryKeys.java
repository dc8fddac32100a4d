package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;

/** The keys {@code canary.*}. */
public final class CanaryKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Boolean> ENABLED =
            KEYS.of(
                    "canary.enabled",
                    Types.BOOLEAN,
                    "false",
                    "Send a probe message through every shard, and export success and latency");
    public static final Key<Long> INTERVAL =
            KEYS.of(
                    "canary.interval",
                    Units.millis("100ms", "1m"),
                    "10s",
                    "Time between two probes of a shard");
    public static final Key<Long> TIMEOUT =
            KEYS.of(
                    "canary.timeout",
                    Units.millis("100ms", "1m"),
                    "5s",
                    "A probe fails unless it is acknowledged within this time");

    private CanaryKeys() {}
}
