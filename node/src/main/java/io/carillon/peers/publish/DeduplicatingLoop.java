package io.carillon.peers.publish;

import io.carillon.loop.AnyThread;
import io.carillon.record.PublishSequence;
import io.carillon.record.TakenNumbers;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deduplicates the messages of QoS 2 sessions for one event loop's transient sessions. Duplicates
 * arise when the publisher's session gets a new leader, which routes its unacknowledged messages
 * again. A message that arrives after a later one is dropped too, because a client that subscribed
 * in between must not get it. Unnumbered messages pass through.
 */
@AnyThread
public final class DeduplicatingLoop implements DeliveryLoop {
    private static final int SOURCES_MAX = 10_000;

    private final DeliveryLoop deliveryLoop;
    private final SharedDeduplication sharedDeduplication;

    /** The delivered sequence numbers of the most recently seen sessions. Guarded by itself. */
    private final Map<Long, TakenNumbers> sessions = new LinkedHashMap<>(0, 0.75f, true);

    /**
     * @param sharedDeduplication the node-wide deduplication for shared subscriptions
     */
    public DeduplicatingLoop(DeliveryLoop deliveryLoop, SharedDeduplication sharedDeduplication) {
        this.deliveryLoop = deliveryLoop;
        this.sharedDeduplication = sharedDeduplication;
    }

    @Override
    public void deliver(Publication publication, Targets targets, @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        if (sequence == null || takes(sequence, sharedFilter(targets))) {
            deliveryLoop.deliver(publication, targets, receipt);
        }
    }

    /**
     * Returns true if the message is new. It is delivered once per shared subscription, and once
     * for all other subscriptions together.
     */
    private boolean takes(PublishSequence sequence, @Nullable String sharedFilter) {
        if (sharedFilter != null) {
            return sharedDeduplication.take(sequence, sharedFilter);
        }
        synchronized (sessions) {
            TakenNumbers taken = sessions.getOrDefault(sequence.session(), TakenNumbers.NONE);
            if (taken.has(sequence.number())) {
                return false;
            }
            sessions.put(sequence.session(), taken.upTo(sequence.number()));
            if (sessions.size() > SOURCES_MAX) {
                sessions.remove(sessions.keySet().iterator().next());
            }
            return true;
        }
    }

    private static @Nullable String sharedFilter(Targets targets) {
        for (Target[] chunk : targets.chunks()) {
            for (Target target : chunk) {
                return target.sharedFilter() == null ? null : target.sharedFilter().text();
            }
        }
        return null;
    }
}
