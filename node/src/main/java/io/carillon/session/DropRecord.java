package io.carillon.session;

import io.carillon.mqtt.packet.QoS;

/**
 * The reason why a client did not get what it might expect. Immutable.
 *
 * @param topic of the message; of a subscription its filter; {@link #shortened}
 * @param times how often it happened in a row, at least once
 * @param lastMillis when it happened last, in milliseconds since the epoch
 */
public record DropRecord(String topic, QoS qos, Reason reason, long times, long lastMillis) {
    /** The reason for the drop. Those of drops are named as in the metrics. */
    public enum Reason {
        QUEUE_FULL("queue-full"),
        EXPIRED("expired"),
        TOO_LARGE("too-large"),
        SLOW_READER("slow-reader"),
        /** It has QoS 0, and the client was away. */
        OFFLINE("offline-qos0"),
        /** It has QoS 0, and no node led the client's shard. */
        NO_LEADER("no-leader-qos0"),
        /** The disk is nearly full, or too much waits for it: the publisher was told. */
        NOT_STORED("not-stored"),
        /** The client may not publish there. */
        NOT_AUTHORIZED("not-authorized"),
        SUBSCRIPTION_REFUSED("subscription-refused"),
        /** The client may no longer get messages of that topic. */
        NOT_ALLOWED("not-allowed"),

        /** The same, but the message stays queued. */
        WITHHELD("withheld"),
        /** Retention removed messages ahead of a stream reader. */
        OVERTAKEN("stream-overtaken"),
        /** The client keeps disconnecting on a control character in the topic. */
        POISON_TOPIC("poison-topic");

        private final String label;

        Reason(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /** The reason of a drop. */
        public static Reason of(DropListener.Cause cause) {
            return switch (cause) {
                case QUEUE_FULL -> QUEUE_FULL;
                case EXPIRED -> EXPIRED;
                case TOO_LARGE -> TOO_LARGE;
                case SLOW_READER -> SLOW_READER;
                case NOT_ALLOWED -> NOT_ALLOWED;
                case POISON_TOPIC -> POISON_TOPIC;
            };
        }
    }

    private static final int TOPIC_CHARS_MAX = 256;

    /** The topic as it is remembered, for as long as a client's session lasts. */
    public static String shortened(String topic) {
        return topic.length() <= TOPIC_CHARS_MAX ? topic : topic.substring(0, TOPIC_CHARS_MAX);
    }

    /** The same once more. */
    DropRecord again(long nowMillis) {
        return new DropRecord(topic, qos, reason, times + 1, nowMillis);
    }

    /** True if that would only repeat it. */
    boolean matches(String otherTopic, QoS otherQos, Reason otherReason) {
        return reason == otherReason && qos == otherQos && topic.equals(otherTopic);
    }
}
