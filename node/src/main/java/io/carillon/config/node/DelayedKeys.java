package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;

/** The keys {@code delayed.*}: messages that are published after a delay. */
public final class DelayedKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Boolean> ENABLED =
            KEYS.clusterWide(
                    "delayed.enabled",
                    Types.BOOLEAN,
                    "false",
                    "Store a message to $delayed/SECONDS/TOPIC and publish it to TOPIC later; otherwise that is an ordinary topic");
    public static final Key<Long> MAX_DELAY =
            KEYS.clusterWide(
                    "delayed.maxDelay", Units.millis("1s", "3650d"), "50d", "Longest delay");
    public static final Key<Integer> MAX_MESSAGES_PER_USER =
            KEYS.clusterWide(
                    "delayed.maxMessagesPerUser",
                    Types.integer(1, 1_000_000_000),
                    "100000",
                    "Pending messages per user in the whole cluster; publishers without a user name share one allowance");
    public static final Key<Long> MAX_BYTES_PER_USER =
            KEYS.clusterWide(
                    "delayed.maxBytesPerUser",
                    Units.bytes("1KiB", "1024GiB"),
                    "256MiB",
                    "Total size of a user's pending messages");
    public static final Key<Long> MAX_BYTES =
            KEYS.clusterWide(
                    "delayed.maxBytes",
                    Units.bytes("1KiB", "1024GiB"),
                    "4GiB",
                    "Total size of the pending messages in the shards that a node leads");

    private DelayedKeys() {}
}
