package io.carillon.shard.api;

import io.carillon.loop.AnyThread;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** Carries the round trips of consumers that fall behind to the event loops and to other nodes. */
@AnyThread
public final class ConsumerLag {
    public static final long NONE = Long.MAX_VALUE;

    private final Reports forPeers = new Reports();
    private final List<Reports> forLoops = new CopyOnWriteArrayList<>();

    /** Keeps the shortest round trip, so that a slow consumer does not hide a prompt one. */
    public static final class Reports {
        private final AtomicLong shortestMillis = new AtomicLong(NONE);

        private void add(long millis) {
            shortestMillis.accumulateAndGet(millis, Math::min);
        }

        /** In milliseconds, or {@code NONE}. */
        public long peek() {
            return shortestMillis.get();
        }

        /** Like {@link #peek}, and clears it. */
        public long poll() {
            return shortestMillis.getAndSet(NONE);
        }
    }

    /** The reports of all nodes, for one event loop. */
    public Reports subscribe() {
        Reports reports = new Reports();
        forLoops.add(reports);
        return reports;
    }

    /** The reports of this node's shards. */
    public Reports forPeers() {
        return forPeers;
    }

    public void fromShard(long roundTripMillis) {
        forPeers.add(roundTripMillis);
        fromPeer(roundTripMillis);
    }

    public void fromPeer(long roundTripMillis) {
        forLoops.forEach(reports -> reports.add(roundTripMillis));
    }
}
