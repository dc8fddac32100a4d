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
 * The transient sessions of an event loop, which get a message of an exactly-once publisher once:
 * when another node comes to lead the publisher's session, it routes again what is not answered.
 * Nor do they get one behind a later one: who subscribed in between is not owed it. Other messages
 * pass by.
 */
@AnyThread
public final class DeduplicatingLoop implements DeliveryLoop {
    private static final int SOURCES_MAX = 10_000;

    private final DeliveryLoop deliveryLoop;
    private final SharedDeduplication sharedDeduplication;

    /** What of each session was handed out, those heard of last. Guarded by itself. */
    private final Map<Long, TakenNumbers> sessions = new LinkedHashMap<>(0, 0.75f, true);

    /**
     * A delivery loop that nothing went through yet.
     *
     * @param sharedDeduplication what all delivery loops of the node together have of shared
     *     subscriptions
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

    /** Each shared subscription brings a message once, and the others together. */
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
