package io.carillon.mqtt.codec;

import io.carillon.mqtt.packet.Topic;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The topic aliases of one direction of a connection; grows up to the maximum as aliases are used,
 * and bounded in bytes. Lives and dies with the connection [MQTT-3.3.2-7].
 */
final class TopicAliases {
    private static final int FIRST_SIZE = 8;

    /** What the topics of few aliases may have together, in bytes. */
    private static final int BYTES_MAX_LEAST = 128 << 10;

    /** Of many each may have so many on average. */
    private static final int TOPIC_BYTES_MEAN_MAX = 256;

    private int maximum;
    private int bytes;
    private @Nullable Topic[] topics = {};

    /** Sets the highest alias, 0 to 65,535; nothing is known then. */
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
     * Lets an allowed alias stand for a topic.
     *
     * @return false if the topics would have too many bytes: then it stands for none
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
