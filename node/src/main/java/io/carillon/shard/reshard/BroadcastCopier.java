package io.carillon.shard.reshard;

import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.BroadcastRow;
import io.carillon.record.Chunk;
import io.carillon.record.ChunkRows;
import io.carillon.record.EvictedRow;
import io.carillon.record.Queued;
import io.carillon.session.QueueStore;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.StoredQueues;
import io.carillon.storage.Space;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the fan-out of pending broadcasts, since their numbers mean nothing in another shard.
 * They were acknowledged, so they may exceed a queue's limit.
 */
final class BroadcastCopier {
    /** Scratch: the rows of broadcasts under their old keys. */
    static final Space BROADCASTS = new Space("broadcasts");

    /** Broadcasts become blocks, with numbers above all that a shard ever reaches. */
    private static final long FIRST_BLOCK = 1L << 47;

    private final BufferedStore target;
    private final BufferedStore scratch;
    private final QueueCopier queues;
    private final boolean qos0WhileOffline;

    /** Those of one old shard, whose leader had them in memory too; by block number. */
    private final Map<Long, BroadcastRow> pending = new LinkedHashMap<>();

    private record Offline(String clientId, int deliveryLoop, boolean online)
            implements Subscriber {}

    BroadcastCopier(
            BufferedStore target,
            BufferedStore scratch,
            QueueCopier queues,
            boolean qos0WhileOffline) {
        this.target = target;
        this.scratch = scratch;
        this.queues = queues;
        this.qos0WhileOffline = qos0WhileOffline;
    }

    void remember(byte[] key, byte[] value) {
        scratch.put(BROADCASTS, key, value);
    }

    void beginShard(int oldShard) {
        pending.clear();
        scratch.scan(
                BROADCASTS,
                Keys.shard(oldShard),
                Keys.shard(oldShard + 1),
                (_, value) -> {
                    BroadcastRow broadcast = BroadcastRow.decode(value);
                    long block = Keys.number(oldShard, FIRST_BLOCK + broadcast.number());
                    queues.rememberBlock(
                            Keys.of(block), ChunkRows.encode(List.of(broadcast.message())));
                    pending.put(block, broadcast);
                });
    }

    /** Appends the broadcasts that a session lacks to its queue, and returns its new row. */
    EvictedRow catchUp(EvictedRow row, List<Subscription> subscriptions) {
        long session = row.session().session();
        QueueStore.End end = null;
        long messages = 0;
        long bytes = 0;
        for (Map.Entry<Long, BroadcastRow> each : pending.entrySet()) {
            BroadcastRow broadcast = each.getValue();
            Target receiver = receiver(row, subscriptions, broadcast);
            if (receiver == null) {
                continue;
            }
            end = end == null ? StoredQueues.end(target.view(), session) : end;
            Queued entry =
                    new Queued(
                            end.seq() + messages,
                            broadcast.qos().min(receiver.qos()),
                            broadcast.retain() && receiver.retainAsPublished(),
                            receiver.identifiers(),
                            null,
                            broadcast.message(),
                            end.bytesEver() + bytes);
            if (entry.qos().acknowledged() || qos0WhileOffline) {
                Chunk chunk = new Chunk(session, each.getKey(), List.of(entry), new int[] {1});
                queues.copyChunk(Keys.of(session, entry.seq()), ChunkRows.encode(chunk));
                messages++;
                bytes += entry.bytes();
            }
        }
        return new EvictedRow(
                row.session(), row.answered(), 0, row.messages() + messages, row.bytes() + bytes);
    }

    private static @Nullable Target receiver(
            EvictedRow row, List<Subscription> subscriptions, BroadcastRow broadcast) {
        if (broadcast.number() < row.nextBroadcast()) {
            return null;
        }
        Target receiver =
                Target.of(
                        new Offline(row.session().clientId(), 0, false),
                        subscriptions,
                        broadcast.filters());
        return receiver == null ? null : receiver.forPublisher(broadcast.publisherId());
    }
}
