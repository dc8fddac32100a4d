package io.carillon.shard.evict;

import io.carillon.loop.NamedTask;
import io.carillon.record.BroadcastRow;
import io.carillon.record.EvictedRow;
import io.carillon.shard.evict.EvictedStore.Subscribed;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies pending broadcasts into the queues of evicted sessions, in slices. Progress is in each
 * session's row, so a new leader skips the sessions that are done.
 */
final class FanOut implements NamedTask {
    private static final int SLICE_SESSIONS = 128;
    private static final int SLICE_ENTRIES = 8_192;

    /** No client waits for a fan-out, so it pauses between slices while the backlog is small. */
    private static final long PAUSE_MILLIS = 400;

    /** On a busy or cold node the pause grows with the time that a slice took. */
    private static final long PAUSE_FACTOR = 50;

    /** It also grows with the commit latency, which shows busy followers. */
    private static final long COMMIT_PAUSE_FACTOR = 20;

    private static final long PAUSE_MILLIS_MAX = 30_000;

    /** A new leader first serves the clients that have waited for it. */
    private static final long FAILOVER_PAUSE_MILLIS = 5_000;

    private final ShardContext shard;
    private final EvictedStore store;
    private final Broadcasts broadcasts;

    // One pass visits the subscribers of the oldest broadcast.
    private final Deque<String> filters = new ArrayDeque<>();
    private List<BroadcastRow> covered = List.of();
    private @Nullable Subscribed position;
    private boolean scheduled;
    private long pauseMillis = PAUSE_MILLIS;

    FanOut(ShardContext shard, EvictedStore store, Broadcasts broadcasts) {
        this.shard = shard;
        this.store = store;
        this.broadcasts = broadcasts;
    }

    void inherit() {
        if (!broadcasts.pending().isEmpty()) {
            pauseMillis = FAILOVER_PAUSE_MILLIS;
        }
    }

    /** Schedules the next slice, if there is work. */
    void wake() {
        int backlog = broadcasts.pending().size();
        if (!scheduled && backlog > 0) {
            scheduled = true;
            long start = shard.now();
            boolean hurry = broadcasts.isCrowded();
            shard.onceStored(
                    () -> shard.schedule(hurry ? 0 : pause(shard.now() - start) / backlog, this));
        }
    }

    private long pause(long commitMillis) {
        return Math.clamp(commitMillis * COMMIT_PAUSE_FACTOR, pauseMillis, PAUSE_MILLIS_MAX);
    }

    @Override
    public void run() {
        scheduled = false;
        if (broadcasts.pending().isEmpty()
                || !shard.journal().takesMore()
                || !shard.diskSpace().mayGrow(shard.number())) {
            return;
        }
        if (covered.isEmpty()) {
            beginPass();
        }
        if (!filters.isEmpty()) {
            long start = shard.now();
            slice();
            pauseMillis =
                    Math.clamp(
                            (shard.now() - start) * PAUSE_FACTOR, PAUSE_MILLIS, PAUSE_MILLIS_MAX);
        }
        if (filters.isEmpty()) {
            broadcasts.complete(covered);
            covered = List.of();
        }
        wake();
    }

    private void beginPass() {
        Set<String> oldest = broadcasts.pending().iterator().next().filters();
        filters.addAll(oldest);
        covered =
                broadcasts.pending().stream()
                        .filter(each -> oldest.containsAll(each.filters()))
                        .toList();
    }

    private void slice() {
        int max = Math.clamp(SLICE_ENTRIES / broadcasts.pending().size(), 1, SLICE_SESSIONS);
        List<EvictedQueue> queues = new ArrayList<>();
        List<Subscribed> page =
                store.subscriptions(filters.element(), position, 4 * SLICE_SESSIONS);
        int visited = 0;
        while (visited < page.size() && queues.size() < max) {
            EvictedRow row = store.get(page.get(visited++).clientId());
            if (row != null && row.nextBroadcast() <= covered.getLast().number()) {
                queues.add(new EvictedQueue(shard, store, row));
            }
        }
        broadcasts.catchUp(queues);
        position = page.isEmpty() ? null : page.get(visited - 1);
        if (position == null) {
            filters.remove();
        }
    }

    @Override
    public String name() {
        return "broadcast fan-out of shard " + shard.number();
    }
}
