package io.carillon.shard.evict;

import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.mqtt.packet.Message;
import io.carillon.record.BroadcastRow;
import io.carillon.record.ShardRecord.RowsChanged;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.ShardStopped;
import io.carillon.topic.Target;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored broadcasts that some sessions still lack. A shard has one backlog for its evicted
 * sessions ({@link FanOut}) and one for those in the heap ({@link LoadedFanOut}).
 */
final class Broadcasts {
    private static final int PENDING_MAX = 8_192;
    private static final int OVERHEAD_BYTES = 256;
    private static final int SLICE_ROWS = 512;

    /** Publishers are slowed down from this fraction of the limits on. */
    private static final int CROWDED_PART = 8;

    /** Well below {@code mqtt.publishTimeout}. */
    private static final long HOLD_MILLIS = 5_000;

    /** A smaller message is stored once per slice, so that a burst shares rows of the queues. */
    private static final int OWN_BLOCK_BYTES_MIN = 1_024;

    private final ShardContext shard;
    private final EvictedStore store;
    private final char kind;
    private final NavigableMap<Long, BroadcastRow> pending = new TreeMap<>();

    /** The block of each large broadcast. */
    private final Map<Long, Long> blocks = new HashMap<>();

    private final Deque<Runnable> heldAcknowledgements = new ArrayDeque<>();
    private long bytes;

    Broadcasts(ShardContext shard, EvictedStore store, char kind) {
        this.kind = kind;
        this.shard = shard;
        this.store = store;
    }

    /** Returns true if more may be left. */
    boolean loadSlice() {
        byte[] from = store.keys.key(kind, pending.isEmpty() ? 0 : pending.lastKey() + 1);
        List<BroadcastRow> slice =
                store.scan(
                        from,
                        store.keys.end(kind),
                        SLICE_ROWS,
                        (_, value) -> BroadcastRow.decode(value));
        slice.forEach(this::remember);
        return !slice.isEmpty();
    }

    void unload() {
        List.copyOf(pending.values()).forEach(this::forget);
    }

    Collection<BroadcastRow> pendingFrom(long number) {
        return pending.tailMap(number).values();
    }

    /** Oldest first. */
    Collection<BroadcastRow> pending() {
        return pending.values();
    }

    void requireRoom() {
        if (pending.size() >= PENDING_MAX || bytes >= shard.settings().memoryBytesMax()) {
            shard.metrics().refused.increment();
            throw new ShardStopped("too many broadcasts are pending");
        }
    }

    boolean isCrowded() {
        return pending.size() >= PENDING_MAX / CROWDED_PART
                || bytes >= shard.settings().memoryBytesMax() / CROWDED_PART;
    }

    /** Returns the receipt to use. */
    @Nullable Receipt add(Publication publication, Set<String> filters, @Nullable Receipt receipt) {
        boolean crowded = isCrowded();
        BroadcastRow broadcast =
                new BroadcastRow(
                        store.totals().nextBroadcast(),
                        publication.message(),
                        publication.qos(),
                        publication.retain(),
                        publication.publisherId(),
                        filters);
        store.gather(broadcast);
        remember(broadcast);
        shard.journal().whenDurable(() -> {}, () -> forget(broadcast));
        return receipt != null && crowded ? delayed(receipt) : receipt;
    }

    /**
     * Backpressure: delays the acknowledgement until the backlog shrinks, for a few seconds at
     * most.
     */
    private Receipt delayed(Receipt receipt) {
        return outcome -> {
            if (outcome != STORED || !isCrowded()) {
                receipt.done(outcome);
                return;
            }
            if (heldAcknowledgements.isEmpty()) {
                shard.loop().schedule(HOLD_MILLIS, this::acknowledge);
            }
            heldAcknowledgements.add(() -> receipt.done(outcome));
        };
    }

    private void acknowledge() {
        while (!heldAcknowledgements.isEmpty()) {
            heldAcknowledgements.remove().run();
        }
    }

    /** Deletes broadcasts that all sessions have. */
    void complete(List<BroadcastRow> done) {
        shard.journal()
                .append(
                        new RowsChanged(
                                done.stream()
                                        .map(each -> store.keys.deletion(kind, each.number()))
                                        .toList()));
        done.forEach(this::forget);
        if (!isCrowded()) {
            acknowledge();
        }
    }

    /** Queues all that these sessions lack, and closes their queues. */
    void catchUp(List<EvictedQueue> queues) {
        boolean written = false;
        try {
            for (BroadcastRow broadcast : pending.values()) {
                Map<EvictedQueue, Target> receivers = receivers(broadcast, queues);
                if (!receivers.isEmpty()) {
                    written = true;
                    enqueue(
                            broadcast,
                            receivers.size(),
                            () ->
                                    receivers.forEach(
                                            (queue, target) -> queue.add(broadcast, target)));
                }
            }
        } finally {
            queues.forEach(EvictedQueue::close);
            if (written) {
                shard.journal().flush();
            }
        }
    }

    private static Map<EvictedQueue, Target> receivers(
            BroadcastRow broadcast, List<EvictedQueue> queues) {
        Map<EvictedQueue, Target> receivers = new LinkedHashMap<>();
        for (EvictedQueue queue : queues) {
            Target target = queue.target(broadcast);
            if (target != null) {
                receivers.put(queue, target);
            }
        }
        return receivers;
    }

    /** Runs what adds the queue entries, so that they share a stored copy. */
    void enqueue(BroadcastRow broadcast, int receivers, Runnable additions) {
        Message message = broadcast.message();
        if (message.bytes() < OWN_BLOCK_BYTES_MIN) {
            shard.queues().begin(message, receivers > 1, false);
            additions.run();
        } else {
            long block = Objects.requireNonNullElse(blocks.remove(broadcast.number()), 0L);
            blocks.put(broadcast.number(), shard.queues().addInBlock(message, block, additions));
        }
    }

    private void remember(BroadcastRow broadcast) {
        pending.put(broadcast.number(), broadcast);
        bytes += OVERHEAD_BYTES + broadcast.message().bytes();
        shard.metrics().broadcastsPending.incrementAndGet();
    }

    private void forget(BroadcastRow broadcast) {
        if (pending.remove(broadcast.number()) != null) {
            blocks.remove(broadcast.number());
            bytes -= OVERHEAD_BYTES + broadcast.message().bytes();
            shard.metrics().broadcastsPending.decrementAndGet();
        }
    }
}
