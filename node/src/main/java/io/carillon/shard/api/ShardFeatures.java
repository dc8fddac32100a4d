package io.carillon.shard.api;

import java.util.function.BooleanSupplier;

/**
 * The opt-in features that the router and the shards implement.
 *
 * @param presence whether new connections of this node get events; depends on the feature level
 */
public record ShardFeatures(
        DelaySettings delayed,
        BooleanSupplier presence,
        boolean sparkplug,
        SharedSettings shared,
        DeclaredQueues workQueues) {
    public static final ShardFeatures NONE =
            new ShardFeatures(
                    DelaySettings.OFF, () -> false, false, SharedSettings.OFF, DeclaredQueues.of());
}
