package io.carillon.session;

import java.util.Locale;

/** How a message leaves a stored queue. All but the first four are drops, named by their cause. */
public enum QueueExit {
    /** The receiver acknowledged it, or it was sent at QoS 0. */
    DELIVERED,
    EXPIRED,

    /** It is stored again, in another queue or at the tail of this one. */
    MOVED,

    /** An operator removed it. */
    PURGED,

    /** A newer message needed its space. */
    QUEUE_FULL,

    /** The client may not read it, and it could not be withheld any longer. */
    NOT_AUTHORIZED,

    /** It exceeds the client's Maximum Packet Size. */
    TOO_LARGE,
    POISON_TOPIC,

    /** The receiver answered with an error, and no dead-letter queue took it. */
    REJECTED,
    SESSION_ENDED,
    NO_GROUP_MEMBER,

    /** It has QoS 0 and may have been sent before a crash. */
    AT_MOST_ONCE;

    /** The value of the metric label. */
    public String label() {
        String name = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return compareTo(PURGED) > 0 ? "dropped-" + name : name;
    }
}
