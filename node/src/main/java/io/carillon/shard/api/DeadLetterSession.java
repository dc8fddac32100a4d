package io.carillon.shard.api;

import io.carillon.record.Principal;
import io.carillon.session.QueueLimits;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Names the durable session that holds the dead letters of one sink queue. It has no subscriptions
 * and never expires, so a leader whose release has no dead-letter queues leaves it untouched.
 */
public final class DeadLetterSession {
    public static final Principal OWNER = new Principal("$sink", Set.of());

    /** The sink applies its configured limits before it adds a message; nothing is ever evicted. */
    static final QueueLimits LIMITS = new QueueLimits(Long.MAX_VALUE, Long.MAX_VALUE, false, 1);

    private static final String INFIX = "/dead-letters-";

    private DeadLetterSession() {}

    /**
     * The first numbered id that hashes to the queue's shard, so that one log record can move a
     * message between the two. Stored data depends on this choice.
     */
    public static String clientId(String queueClientId, ToIntFunction<String> shardOf) {
        int shard = shardOf.applyAsInt(queueClientId);
        int number = 0;
        while (shardOf.applyAsInt(queueClientId + INFIX + number) != shard) {
            number++;
        }
        return queueClientId + INFIX + number;
    }

    /** The client id of the sink queue that a dead-letter session belongs to; else null. */
    public static @Nullable String queueOf(String clientId) {
        if (!clientId.startsWith(SinkSession.PREFIX)) {
            return null;
        }
        int last = clientId.lastIndexOf('/');
        return clientId.startsWith(INFIX, last) ? clientId.substring(0, last) : null;
    }
}
