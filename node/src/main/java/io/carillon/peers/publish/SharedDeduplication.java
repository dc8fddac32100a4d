package io.carillon.peers.publish;

import io.carillon.loop.AnyThread;
import io.carillon.record.PublishSequence;
import io.carillon.record.TakenNumbers;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the exactly-once messages that this node's transient members of shared subscriptions
 * were given, all of them together: what one had nobody else gets, though it has left
 * [MQTT-4.8.2-5].
 */
@AnyThread
public final class SharedDeduplication {
    private static final int SOURCES_MAX = 10_000;

    /** What of each source was given, those heard of last. Guarded by itself. */
    private final Map<Source, TakenNumbers> sources = new LinkedHashMap<>(0, 0.75f, true);

    /** Each shared subscription brings a message once. */
    private record Source(long session, String sharedFilter) {}

    boolean has(PublishSequence sequence, String sharedFilter) {
        synchronized (sources) {
            return sources.getOrDefault(
                            new Source(sequence.session(), sharedFilter), TakenNumbers.NONE)
                    .has(sequence.number());
        }
    }

    /** True if it was not given before: it is from now on. */
    boolean take(PublishSequence sequence, String sharedFilter) {
        Source source = new Source(sequence.session(), sharedFilter);
        synchronized (sources) {
            TakenNumbers taken = sources.getOrDefault(source, TakenNumbers.NONE);
            if (taken.has(sequence.number())) {
                return false;
            }
            sources.put(source, taken.with(sequence.number()));
            if (sources.size() > SOURCES_MAX) {
                sources.remove(sources.keySet().iterator().next());
            }
            return true;
        }
    }
}
