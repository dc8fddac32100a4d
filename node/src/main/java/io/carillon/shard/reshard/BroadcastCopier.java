package io.carillon.shard.reshard;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.BroadcastRow;
import io.carillon.record.Chunk;
import io.carillon.record.ChunkRows;
import io.carillon.record.EvictedRow;
import io.carillon.record.PinnedMessage;
import io.carillon.record.Queued;
import io.carillon.record.Rows;
import io.carillon.record.SessionRow;
import io.carillon.session.QueueStore;
import io.carillon.shard.evict.LoadedFanOut;
import io.carillon.shard.store.EvictedKeys;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.shard.store.StoredQueues;
import io.carillon.storage.Space;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies pending broadcasts (messages that are stored once for many sessions) into their receivers'
 * queues during a restore, since their numbers mean nothing in another shard. They were
 * acknowledged, so they may exceed a queue's limit.
 */
final class BroadcastCopier {
    /** A scratch table: the rows of broadcasts under their old keys. */
    static final Space BROADCASTS = new Space("broadcasts");

    /**
     * Scratch: old shard, new session number → a session that is not evicted, with its progress.
     */
    static final Space LOADED = new Space("loaded");

    /** Scratch: old session number → its next broadcast. */
    static final Space PROGRESS = new Space("progress");

    /** Broadcasts become blocks, with numbers above all that a shard ever reaches. */
    private static final long FIRST_BLOCK = 1L << 47;

    private static final long CACHED_BYTES_MAX = 32 << 20;

    private final BufferedStore target;
    private final BufferedStore scratch;
    private final QueueCopier queues;
    private final boolean qos0WhileOffline;

    /**
     * The pending broadcasts of one old shard, by block number. Its leader had them in memory too.
     */
    private final Map<Long, BroadcastRow> pending = new LinkedHashMap<>();

    private final Map<PinnedMessage, Message> cached = new HashMap<>();
    private long cachedBytes;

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

    void rememberProgress(byte[] key, byte[] value) {
        scratch.putNumber(PROGRESS, Keys.of(EvictedKeys.numberOf(key)), Rows.decodeNumber(value));
    }

    void rememberLoaded(int oldShard, byte[] oldKey, byte[] newKey, byte[] value) {
        SessionRow session = Rows.decodeSession(Keys.numberOf(newKey), value).withoutWill();
        EvictedRow row = new EvictedRow(session, true, scratch.getNumber(PROGRESS, oldKey), 0, 0);
        scratch.put(LOADED, Keys.of(oldShard, session.session()), row.encode());
    }

    /**
     * Serves the shard's sessions that are not evicted, and prepares {@link #catchUp} for the
     * others.
     */
    void beginShard(int oldShard) {
        select(oldShard, true);
        if (!pending.isEmpty()) {
            scratch.scan(
                    LOADED,
                    Keys.of(oldShard),
                    Keys.of(oldShard + 1L),
                    (_, value) -> {
                        EvictedRow row = EvictedRow.decode(value);
                        catchUp(row, subscriptions(row));
                    });
        }
        select(oldShard, false);
    }

    List<Subscription> subscriptions(EvictedRow row) {
        long session = row.session().session();
        List<Subscription> subscriptions = new ArrayList<>();
        target.scan(
                Spaces.SUBSCRIPTIONS,
                Keys.of(session),
                Keys.of(session + 1),
                (key, value) ->
                        subscriptions.add(Rows.decodeSubscription(Keys.filterOf(key), value)));
        return subscriptions;
    }

    private void select(int oldShard, boolean forLoaded) {
        pending.clear();
        cached.clear();
        cachedBytes = 0;
        scratch.scan(
                BROADCASTS,
                Keys.shard(oldShard),
                Keys.shard(oldShard + 1),
                (_, value) -> {
                    BroadcastRow broadcast = BroadcastRow.decode(value);
                    if (broadcast.isForLoaded() != forLoaded) {
                        return;
                    }
                    long block = Keys.number(oldShard, FIRST_BLOCK + broadcast.number());
                    queues.rememberBlock(
                            Keys.of(block), ChunkRows.encode(List.of(message(broadcast))));
                    pending.put(block, broadcast);
                });
    }

    private Message message(BroadcastRow broadcast) {
        PinnedMessage pinned = broadcast.pinned();
        if (pinned == null) {
            return broadcast.message();
        }
        Message message = cached.get(pinned);
        if (message == null) {
            message =
                    ChunkRows.decodeBlock(queues.oldBlock(pinned.block())).get(pinned.number() - 1);
            if (cachedBytes < CACHED_BYTES_MAX) {
                cached.put(pinned, message);
                cachedBytes += message.bytes();
            }
        }
        return message;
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
                            message(broadcast),
                            end.bytesEver() + bytes,
                            broadcast.retainedWill());
            if (entry.qos().acknowledged() || qos0WhileOffline) {
                Chunk chunk = new Chunk(session, each.getKey(), List.of(entry), new int[] {1});
                queues.copyChunk(Keys.of(session, entry.seq()), ChunkRows.encode(chunk));
                messages++;
                bytes += entry.bytes();
            }
        }
        return new EvictedRow(
                row.session(),
                row.answered(),
                0,
                row.messages() + messages,
                row.bytes() + bytes,
                row.expiryMillis());
    }

    private static @Nullable Target receiver(
            EvictedRow row, List<Subscription> subscriptions, BroadcastRow broadcast) {
        if (broadcast.number() < row.nextBroadcast()) {
            return null;
        }
        Subscriber subscriber = new Offline(row.session().clientId(), 0, false);
        if (broadcast.isForLoaded()) {
            return LoadedFanOut.receiver(broadcast, subscriber, subscriptions);
        }
        Target receiver = Target.of(subscriber, subscriptions, broadcast.filters());
        return receiver == null ? null : receiver.forPublisher(broadcast.publisherId());
    }
}
