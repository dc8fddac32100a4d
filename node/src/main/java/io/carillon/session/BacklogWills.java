package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/**
 * The topics of the retained wills that a client got from before its connection. While it was
 * offline, it may have missed their successors at QoS 0. So once the backlog is sent, each topic's
 * retained message is compared with the last one that the client got.
 */
public final class BacklogWills {
    private static final int TOPICS_MAX = 16_384;

    /** The fingerprint of the last message that the client got on each topic. */
    private final LinkedHashMap<Topic, Long> topics = new LinkedHashMap<>(2);

    private long backlogEndSeq;
    private boolean overflowed;

    /** True while some of the topics are being read. */
    public boolean comparing;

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

    void forget(Topic topic) {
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

    /**
     * Returns the next topics to compare. They move to the end, and stay until they are forgotten.
     */
    public List<Topic> next(int max) {
        List<Topic> next = topics.keySet().stream().limit(max).toList();
        next.forEach(topic -> topics.putLast(topic, Objects.requireNonNull(topics.get(topic))));
        return next;
    }

    /**
     * Whether its topic is still to be compared, and the client's last message there was another.
     */
    public boolean lacks(Message current) {
        Long last = topics.get(current.topic());
        return last != null && last != RefusedPublishes.fingerprint(current);
    }
}
