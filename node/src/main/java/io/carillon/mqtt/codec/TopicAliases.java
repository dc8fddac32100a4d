package io.carillon.mqtt.codec;

import io.carillon.mqtt.packet.Topic;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The topic aliases for one direction of a connection. It grows on demand up to the maximum, and is
 * bounded in bytes. Aliases last only as long as the connection [MQTT-3.3.2-7].
 */
final class TopicAliases {
    private static final int FIRST_SIZE = 8;

    /** The minimum byte limit for all aliased topics. */
    private static final int BYTES_MAX_LEAST = 128 << 10;

    /** The average bytes per topic that a higher maximum allows. */
    private static final int TOPIC_BYTES_MEAN_MAX = 256;

    private int maximum;
    private int bytes;
    private @Nullable Topic[] topics = {};

    /** Sets the highest alias, 0 to 65,535, and clears all aliases. */
    void maximum(int maximum) {
        this.maximum = maximum;
        bytes = 0;
        topics = new Topic[0];
    }

    boolean allows(int alias) {
        return alias >= 1 && alias <= maximum;
    }

    /** The topic of an allowed alias, or null if it was given none. */
    @Nullable Topic get(int alias) {
        return alias < topics.length ? topics[alias] : null;
    }

    /**
     * Assigns an allowed alias to a topic.
     *
     * @return false if the topics would exceed the byte limit; the alias is then unassigned
     */
    boolean put(int alias, Topic topic) {
        if (alias >= topics.length) {
            int size = Math.max(FIRST_SIZE, Math.max(alias + 1, 2 * topics.length));
            topics = Arrays.copyOf(topics, Math.min(size, maximum + 1));
        }
        int left = bytes - length(topics[alias]);
        boolean fits = left + length(topic) <= bytesMax();
        topics[alias] = fits ? topic : null;
        bytes = left + (fits ? length(topic) : 0);
        return fits;
    }

    private int bytesMax() {
        return Math.max(BYTES_MAX_LEAST, TOPIC_BYTES_MEAN_MAX * maximum);
    }

    private static int length(@Nullable Topic topic) {
        return topic == null ? 0 : topic.utf8().length;
    }
}
