package io.carillon.stream.client;

import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.stream.partition.PartitionResponse.Changes;
import io.carillon.topic.TopicSets;
import java.util.ArrayDeque;

/** The topics of a partition's newest offsets, which let a reader skip what it does not want. */
final class RecentChanges {

    private static final int BYTES_MAX = 32 << 10;
    private static final int OVERHEAD_BYTES = 96;

    private final ArrayDeque<Changes> batches = new ArrayDeque<>();
    private long bytes;
    private long end = -1;

    /** The offset up to which changes are known; negative before the first response. */
    long end() {
        return end;
    }

    void add(Changes changes) {
        end = changes.to();
        batches.add(changes);
        bytes += bytes(changes);
        while (bytes > BYTES_MAX && batches.size() > 1) {
            bytes -= bytes(batches.remove());
        }
    }

    /** The first offset at or after the given one that may match. */
    long skip(TopicFilter filter, long from) {
        if (from >= end || from < batches.element().from()) {
            return from;
        }
        for (Changes batch : batches) {
            if (batch.to() > from && mayMatch(batch, filter)) {
                return Math.max(from, batch.from());
            }
        }
        return end;
    }

    private static boolean mayMatch(Changes batch, TopicFilter filter) {
        return !batch.complete()
                || (filter.hasWildcard()
                        ? batch.topics().stream()
                                .anyMatch(topic -> TopicSets.matches(filter.pattern(), topic))
                        : batch.topics().contains(filter.pattern()));
    }

    private static long bytes(Changes batch) {
        return OVERHEAD_BYTES
                + batch.topics().stream().mapToLong(topic -> OVERHEAD_BYTES + topic.length()).sum();
    }
}
