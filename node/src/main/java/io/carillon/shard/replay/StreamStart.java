package io.carillon.shard.replay;

import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.StreamOffset;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.stream.StreamCatalog;
import org.jspecify.annotations.Nullable;

/** Decides whether a new subscription reads a stream, and from where. */
public final class StreamStart {
    private StreamStart() {}

    /**
     * Returns null for an ordinary subscription.
     *
     * @throws InvalidTopic if it asks for a stream and cannot be granted
     */
    public static @Nullable StreamOffset of(
            StreamCatalog catalog, TopicFilter filter, UserProperties properties, long nowMillis) {
        if (catalog.isEmpty() || !StreamFilter.hasPrefix(filter)) {
            return null;
        }
        if (filter.isShared()) {
            throw new InvalidTopic(
                    "a stream reader cannot be shared; give each client its own filter, or use a work queue");
        }
        StreamFilter parts = StreamFilter.of(filter);
        if (parts == null) {
            throw new InvalidTopic(
                    "a stream subscription is $stream/NAME/FILTER or $stream/NAME@OFFSET/FILTER");
        }
        if (catalog.isComplete() && catalog.find(parts.stream()) == null) {
            throw new InvalidTopic("there is no such stream; see carillonctl stream list");
        }
        return parts.start(properties, nowMillis);
    }
}
