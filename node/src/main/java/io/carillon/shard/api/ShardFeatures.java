package io.carillon.shard.api;

import io.carillon.mqtt.packet.TopicFilter;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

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
        List<WorkQueueSpec> workQueues) {
    public static final ShardFeatures NONE =
            new ShardFeatures(DelaySettings.OFF, () -> false, false, SharedSettings.OFF, List.of());

    /** The work queue that a subscription to this filter joins, if any. */
    public @Nullable WorkQueueSpec workQueue(TopicFilter filter) {
        for (WorkQueueSpec each : workQueues) {
            if (each.name().equals(filter.group())
                    && each.config().filter().equals(filter.pattern())) {
                return each;
            }
        }
        return null;
    }

    /** Whether a declared work queue uses this client ID. */
    public boolean isWorkQueueId(String clientId) {
        for (WorkQueueSpec each : workQueues) {
            if (each.queueId().equals(clientId) || each.deadLetterId().equals(clientId)) {
                return true;
            }
        }
        return false;
    }
}
