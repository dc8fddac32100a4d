package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The topics of the retained wills that a client got from before its connection. While it was
 * offline, it may have missed their successors at QoS 0. So once the backlog is sent, each topic's
 * retained message is compared with the last one that the client got.
 */
public final class BacklogWills {
    private static final int TOPICS_MAX = 16_384;

    /** A topic, and the fingerprint of the last message that the client got on it. */
    public record LastSent(Topic topic, long fingerprint) {
        public boolean is(Message message) {
            return fingerprint == RefusedPublishes.fingerprint(message);
        }
    }

    private final LinkedHashMap<Topic, Long> topics = new LinkedHashMap<>(2);
    private long backlogEndSeq;
    private boolean overflowed;

    /** Notes a will. The entries before {@code endSeq} may include later messages of its topic. */
    void add(Message will, long endSeq) {
        backlogEndSeq = endSeq;
        overflowed |= topics.size() == TOPICS_MAX;
        if (!overflowed) {
            topics.put(will.topic(), RefusedPublishes.fingerprint(will));
        }
    }

    /** Notes another message from the queue. */
    void sent(Message message) {
        topics.computeIfPresent(message.topic(), (_, _) -> RefusedPublishes.fingerprint(message));
    }

    /** The client gets the topic's current value in another way. */
    public void forget(Topic topic) {
        topics.remove(topic);
    }

    boolean isEmpty() {
        return topics.isEmpty() && !overflowed;
    }

    /** Whether the backlog has been sent, so that the topics can be compared. */
    public boolean isDue(Outbox queue) {
        return queue.sender() != null && queue.unsentSeq() >= backlogEndSeq;
    }

    /** Returns true once if there were too many topics. The caller then replays all of them. */
    public boolean takeOverflow() {
        if (!overflowed) {
            return false;
        }
        overflowed = false;
        topics.clear();
        return true;
    }

    public @Nullable LastSent poll() {
        Map.Entry<Topic, Long> first = topics.pollFirstEntry();
        return first == null ? null : new LastSent(first.getKey(), first.getValue());
    }
}
