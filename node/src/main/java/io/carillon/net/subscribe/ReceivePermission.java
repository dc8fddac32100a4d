package io.carillon.net.subscribe;

import io.carillon.auth.Access;
import io.carillon.auth.Identity;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Checks deliveries that the check at SUBSCRIBE does not cover. The topic decides; what was decided
 * of the last {@value #SLOTS} is remembered.
 */
@OnEventLoop
final class ReceivePermission {
    private static final int SLOTS = 32;

    private final Access access;
    private final Identity identity;
    private long generation;
    private @Nullable Topic @Nullable [] topics;

    /** A bit for each topic. */
    private int allowed;

    ReceivePermission(Access access, Identity identity) {
        this.access = access;
        this.identity = identity;
    }

    boolean includes(Topic topic) {
        return access.allowsAll(identity)
                || (topic.isRemembered() ? remembered(topic) : access.mayReceive(identity, topic));
    }

    private boolean remembered(Topic topic) {
        long now = access.generation();
        @Nullable Topic[] slots = topics;
        if (slots == null || generation != now) {
            slots = new @Nullable Topic[SLOTS];
            topics = slots;
            generation = now;
        }
        int hash = topic.hashCode();
        int slot = (hash ^ hash >>> 16) & SLOTS - 1;
        Topic before = slots[slot];
        if (before == null || !before.equals(topic)) {
            slots[slot] = topic;
            int bit = 1 << slot;
            allowed = access.mayReceive(identity, topic) ? allowed | bit : allowed & ~bit;
        }
        return (allowed >>> slot & 1) != 0;
    }
}
