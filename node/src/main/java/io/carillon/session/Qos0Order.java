package io.carillon.session;

import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Bypass;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which new QoS 0 messages may overtake the backlog of one queue. A status (a retained
 * message or a will) overtakes no other status. No message overtakes a will or a QoS 0 message of
 * its own publisher [MQTT-4.6.0-5], or a will or QoS 0 status on its topic. Other publishers are
 * not held up, unless the queue has lost track of them.
 */
final class Qos0Order {
    private static final int KEYS_MAX = 256;

    /** What an offline session keeps: the clients and topics of 32 wills, in about 4 KB. */
    private static final int FEW_KEYS_MAX = 64;

    private long lastStatus = -1;

    /** The position of the last will or QoS 0 message. */
    private long lastBlocker = -1;

    /** That position for each hash of a publisher or topic; a collision only costs a wait. */
    private @Nullable Map<Integer, Long> byKey;

    /** The position of the last blocker with unknown keys. No message may pass it. */
    private long lastUnknown = -1;

    /** Notes a queue's stored backlog, which ends with this position. */
    void loaded(Bypass bypass, long lastSeq) {
        lastStatus = bypass == Bypass.OPEN ? -1 : lastSeq;
        lastBlocker = bypass == Bypass.CLOSED ? lastSeq : -1;
        forgetKeys();
    }

    /** Notes the newest message. Without a publisher, a QoS 0 message blocks its topic. */
    void queued(long seq, boolean qos0, MessageKind kind, @Nullable String publisher, Topic topic) {
        lastStatus = kind.isStatus() ? seq : lastStatus;
        if (!qos0 && kind != MessageKind.WILL) {
            return;
        }
        lastBlocker = seq;
        byKey = byKey == null ? new HashMap<>(2) : byKey;
        if (publisher != null) {
            byKey.put(publisher.hashCode(), seq);
        }
        if (publisher == null || kind.isStatus()) {
            byKey.put(topic.name().hashCode(), seq);
        }
        if (byKey.size() > KEYS_MAX) {
            forgetKeys();
        }
    }

    boolean hasManyKeys() {
        return byKey != null && byKey.size() > FEW_KEYS_MAX;
    }

    void forgetKeys() {
        byKey = null;
        lastUnknown = lastBlocker;
    }

    /** Whether a message has to follow those from {@code unsentSeq} on. */
    boolean blocks(long unsentSeq, MessageKind kind, @Nullable String publisher, Topic topic) {
        if (!hasBlocker(unsentSeq)) {
            forgetKeys();
        }
        return (kind.isStatus() && lastStatus >= unsentSeq)
                || lastUnknown >= unsentSeq
                || (byKey != null
                        && (byKey.getOrDefault(topic.name().hashCode(), -1L) >= unsentSeq
                                || (publisher != null
                                        && byKey.getOrDefault(publisher.hashCode(), -1L)
                                                >= unsentSeq)));
    }

    boolean hasBlocker(long unsentSeq) {
        return lastBlocker >= unsentSeq;
    }

    Bypass bypass(long unsentSeq) {
        return hasBlocker(unsentSeq)
                ? Bypass.CLOSED
                : lastStatus >= unsentSeq ? Bypass.EXCEPT_STATUSES : Bypass.OPEN;
    }
}
