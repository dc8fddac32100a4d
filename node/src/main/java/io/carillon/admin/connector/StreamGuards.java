package io.carillon.admin.connector;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.ConnectorQueues;
import io.carillon.config.node.StreamConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Keeps changes of a stream from discarding its history unnoticed. */
final class StreamGuards {
    private StreamGuards() {}

    /**
     * Returns the warnings for a change.
     *
     * @param before null for a new definition, which adopts the messages under its name
     */
    static List<String> check(
            @Nullable StreamConfig before, StreamConfig after, ConnectorQueues stored)
            throws Refused {
        int partitions = before == null ? stored.getParallel() : before.partitions();
        if (partitions != 0 && partitions != after.partitions()) {
            throw new Refused(
                    Code.FAILED_PRECONDITION,
                    "partitions is fixed at %d for stream %s; keep that value or create a stream with another name"
                            .formatted(partitions, after.name()));
        }
        if (before != null && before.keyLevels() != after.keyLevels()) {
            throw new Refused(
                    Code.FAILED_PRECONDITION,
                    "partitionKey is fixed for stream %s; keep it or create a stream with another name"
                            .formatted(after.name()));
        }
        boolean unknown = before != null && isUnknown(stored);
        List<String> warnings = new ArrayList<>();
        for (Limit limit :
                List.of(
                        new Limit(
                                "maxAge", StreamConfig::ageMillisMax, stored.getOldestAgeMillis()),
                        new Limit("maxBytes", StreamGuards::trimmedAt, stored.getBytes()),
                        new Limit(
                                "maxMessagesPerTopic",
                                StreamGuards::perTopic,
                                stored.getMessages()))) {
            long next = limit.value().applyAsLong(after);
            boolean lowered = before == null || next < limit.value().applyAsLong(before);
            if (lowered && (unknown || limit.used() > next)) {
                warnings.add(
                        "this change discards the messages of stream %s that exceed the new %s"
                                .formatted(after.name(), limit.key()));
            }
        }
        return warnings;
    }

    static List<String> checkReservation(
            StreamConfig after, List<StreamConfig> existing, LongPredicate fitsBudget) {
        long bytes =
                after.bytesMax()
                        + existing.stream()
                                .filter(
                                        each ->
                                                each.reserved()
                                                        && !each.name().equals(after.name()))
                                .mapToLong(StreamConfig::bytesMax)
                                .sum();
        return !after.reserved() || fitsBudget.test(bytes)
                ? List.of()
                : List.of(
                        "streams reserve %d MiB, which exceeds the disk budget; lower maxBytes, enlarge the disks or raise storage.queueBudget"
                                .formatted(Math.ceilDiv(bytes, 1 << 20)));
    }

    static void requireEmpty(String name, ConnectorQueues stored) throws Refused {
        if (stored.getMessages() > 0) {
            throw new Refused(
                    Code.FAILED_PRECONDITION,
                    "stream %s has %d messages; delete it with force to discard them"
                            .formatted(name, stored.getMessages()));
        }
        if (isUnknown(stored)) {
            throw new Refused(
                    Code.UNAVAILABLE,
                    "a shard has no leader, so the size of stream %s is unknown; try again"
                            .formatted(name));
        }
    }

    /** Whether no shard has messages that a new definition would adopt. */
    static boolean isUnused(ConnectorQueues stored) {
        return stored.getMessages() == 0 && !isUnknown(stored);
    }

    private record Limit(String key, ToLongFunction<StreamConfig> value, long used) {}

    private static long trimmedAt(StreamConfig config) {
        return config.reserved() ? Long.MAX_VALUE : config.bytesMax();
    }

    private static long perTopic(StreamConfig config) {
        return config.perTopicMax() == 0 ? Long.MAX_VALUE : config.perTopicMax();
    }

    private static boolean isUnknown(ConnectorQueues stored) {
        return stored.getQueues() < Math.max(1, stored.getShards());
    }
}
