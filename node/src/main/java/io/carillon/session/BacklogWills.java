package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Queued;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/**
 * The topics of the retained wills that a client got from before its connection. While it was
 * offline, it may have missed their successors at QoS 0. So once the backlog is sent, each topic's
 * retained message is compared with the last one that the client got.
 *
 * <p>Paho delivers a QoS 2 message at its PUBREL. So a QoS 2 will counts as the last message of its
 * topic, whatever is sent at a lower QoS before its exchange is complete.
 */
public final class BacklogWills {
    private static final int TOPICS_MAX = 16_384;

    private static final long NONE = -1;

    /**
     * The last message that the client got on a topic.
     *
     * @param qos2WillSeq its position if it is a QoS 2 will, or else {@link #NONE}
     */
    private record Last(long fingerprint, long qos2WillSeq) {}

    private final LinkedHashMap<Topic, Last> topics = new LinkedHashMap<>(2);

    private long backlogEndSeq;

    /** The position of the last QoS 2 message on these topics. */
    private long qos2Seq = NONE;

    private boolean overflowed;

    /** True while some of the topics are being read. */
    public boolean comparing;

    /** Notes a will. The entries that are queued by now may include later messages of its topic. */
    void add(Queued entry, Message will, Outbox queue) {
        long seq = entry.qos() == QoS.EXACTLY_ONCE ? entry.seq() : NONE;
        qos2Seq = Math.max(qos2Seq, seq);
        backlogEndSeq = queue.nextSeq();
        overflowed |= topics.size() == TOPICS_MAX;
        if (!overflowed) {
            topics.put(will.topic(), new Last(RefusedPublishes.fingerprint(will), seq));
        }
    }

    /** Notes another message from the queue. */
    void sent(Queued entry, Message message, Outbox queue) {
        Last last = topics.get(message.topic());
        boolean qos2 = entry.qos() == QoS.EXACTLY_ONCE;
        if (last != null && (qos2 || isComplete(last.qos2WillSeq(), queue))) {
            qos2Seq = qos2 ? Math.max(qos2Seq, entry.seq()) : qos2Seq;
            topics.put(message.topic(), new Last(RefusedPublishes.fingerprint(message), NONE));
        }
    }

    /** Forgets a topic, unless its current value may arrive ahead of the will. */
    void forget(Topic topic, Outbox queue) {
        Last last = topics.get(topic);
        if (last != null && isComplete(last.qos2WillSeq(), queue)) {
            topics.remove(topic);
        }
    }

    private static boolean isComplete(long seq, Outbox queue) {
        OutboxSender sender = queue.sender();
        return seq == NONE || (sender != null && seq < sender.firstSeq());
    }

    boolean isEmpty() {
        return topics.isEmpty() && !overflowed;
    }

    /** Whether the backlog has been sent, so that the topics can be compared. */
    public boolean isDue(Outbox queue) {
        return queue.sender() != null
                && queue.unsentSeq() >= backlogEndSeq
                && isComplete(qos2Seq, queue);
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
     *
     * @param qos at which the client gets the value. At QoS 1 or 2, it has been in the queue
     */
    public boolean lacks(Message current, QoS qos) {
        Last last = topics.get(current.topic());
        return last != null
                && last.fingerprint() != RefusedPublishes.fingerprint(current)
                && (!qos.acknowledged()
                        || (qos == QoS.AT_LEAST_ONCE && last.qos2WillSeq() != NONE));
    }
}
