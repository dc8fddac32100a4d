package io.carillon.stream;

import io.carillon.mqtt.packet.Topic;
import io.carillon.topic.TopicSets;
import java.util.List;

/**
 * A declared stream.
 *
 * @param filter covers all {@code filters}
 * @param ageMillisMax 0 for no limit
 * @param bytesMax for all partitions together
 * @param perTopicMax how many of each topic's newest messages are kept; 0 for all
 * @param reserved whether it rejects messages at {@code bytesMax}, and is never trimmed for space
 */
public record StreamSpec(
        StreamLayout layout,
        String filter,
        List<String> filters,
        long ageMillisMax,
        long bytesMax,
        int perTopicMax,
        boolean reserved) {
    public StreamId id() {
        return layout.id();
    }

    public String name() {
        return id().name();
    }

    /**
     * Returns the stream as it applies to a message that was first routed when it had {@code count}
     * partitions.
     */
    public StreamSpec routedBy(int count) {
        return count == layout.routedCount()
                ? this
                : new StreamSpec(
                        layout.routedBy(count),
                        filter,
                        filters,
                        ageMillisMax,
                        bytesMax,
                        perTopicMax,
                        reserved);
    }

    public boolean matches(Topic topic) {
        for (int i = 0; i < filters.size(); i++) {
            if (TopicSets.matches(filters.get(i), topic.name())) {
                return true;
            }
        }
        return false;
    }
}
