package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Author;
import io.carillon.record.Queued;
import io.carillon.record.RetainedRow;
import io.carillon.session.DropRecord;
import io.carillon.session.MessageKind;
import io.carillon.session.Outbox;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.RetainedMarker;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.topic.Targets;
import io.carillon.topic.TopicSets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Puts retained QoS 0 messages into the queues of bridges, so that no outage loses a change. While
 * a bridge is offline or far behind, a topic gets only one entry, {@link RetainedMarker#CHANGED}.
 * When the bridge reaches it, {@link #requeue} appends the topic's current value.
 *
 * <p>What this class remembers only saves entries. A new leader starts without it.
 */
public final class BridgedRetained {
    private static final int TOPICS_MAX = 100_000;
    private static final int READING_MAX = 1_024;
    private static final long BEHIND_MESSAGES = 5_000;
    private static final long BEHIND_BYTES = 2 << 20;
    private static final long RETRY_MILLIS = 250;

    /** The topic's latest entry has its current value. */
    private static final long CURRENT = -1;

    private record Key(long session, Topic topic) {}

    private final ShardContext shard;
    private final SendScheduler scheduler;

    /** The position of each topic's CHANGED entry, or {@link #CURRENT}. Least recent first. */
    private final LinkedHashMap<Key, Long> changed = new LinkedHashMap<>(0);

    /** The topics that are being read. A newer entry removes its topic. */
    private final Map<Key, CompletableFuture<Boolean>> reading = new HashMap<>(0);

    BridgedRetained(ShardContext shard, SendScheduler scheduler) {
        this.shard = shard;
        this.scheduler = scheduler;
    }

    /** Returns the new entry, or null if the message needs none or the queue is full. */
    @Nullable Queued offer(Publication publication, DurableSubscriber bridge) {
        Message message = publication.message();
        Outbox outbox = bridge.session().outbox();
        Key key = key(bridge, message.topic());
        boolean behind =
                !bridge.online()
                        || !outbox.hasRoom()
                        || outbox.messages() > BEHIND_MESSAGES
                        || outbox.bytes() > BEHIND_BYTES;
        if (behind && hasUnsentMarker(key, outbox)) {
            return null;
        }
        if (outbox.isFullFor(message.bytes()) && !shard.loans().mayBorrow(bridge)) {
            // The message must not displace QoS 1 or 2 messages. After an overflow, the bridge
            // resends all retained messages.
            shard.metrics().queueFull.increment();
            shard.decided(
                    bridge.client(),
                    message.topic(),
                    QoS.AT_MOST_ONCE,
                    DropRecord.Reason.QUEUE_FULL);
            changed.remove(key);
            QueuedRetainedFeed.noteDropped(shard, scheduler, publication, bridge);
            return null;
        }
        QueuedRetainedFeed.noteDelivered(shard, scheduler, publication, bridge.client());
        Queued queued =
                append(bridge, message, behind ? RetainedMarker.CHANGED : RetainedMarker.VALUE);
        if (!behind) {
            // Other QoS 0 messages of the topic must not pass it.
            outbox.order(
                    new Queued(
                            queued.seq(),
                            QoS.AT_MOST_ONCE,
                            true,
                            Publish.NO_IDENTIFIERS,
                            null,
                            message,
                            0),
                    MessageKind.RETAINED,
                    null);
        }
        return queued;
    }

    /** The shard has refused or dropped a message, which the retained store may have applied. */
    public void missed(Publication publication, Targets targets) {
        if (publication.retain()) {
            targets.forEach(
                    target -> {
                        if (target.subscriber() instanceof DurableSubscriber bridge
                                && bridge.kind() == QueueKind.BRIDGE
                                && !bridge.session().ended()) {
                            missed(publication, bridge);
                        }
                    });
        }
    }

    private void missed(Publication publication, DurableSubscriber bridge) {
        Message message = publication.message();
        Key key = key(bridge, message.topic());
        if (hasUnsentMarker(key, bridge.session().outbox())) {
            return;
        }
        if (message.payload().length == 0 && shard.journal().takesMore()) {
            commit(bridge, message, RetainedMarker.CHANGED); // a full disk still accepts deletions
        } else if (!publication.qos().acknowledged()
                && shard.diskSpace().mayGrow(shard.number())
                && reading.size() < READING_MAX) {
            changed.remove(key);
            requeue(bridge.clientId(), message.topic(), new CompletableFuture<>());
        }
    }

    /**
     * Queues the stored value, after concurrent writes have reached the queue in another order than
     * the retained store.
     */
    void correct(DurableSubscriber bridge, Message stored) {
        if (shard.journal().takesMore() && !bridge.session().ended()) {
            commit(bridge, stored, RetainedMarker.VALUE);
        }
    }

    private boolean hasUnsentMarker(Key key, Outbox outbox) {
        return changed.getOrDefault(key, CURRENT) >= Math.max(outbox.sentSeq(), outbox.oldestSeq());
    }

    /** A retained message was queued at its own QoS. */
    void queued(DurableSubscriber bridge, Topic topic) {
        remember(key(bridge, topic), CURRENT);
    }

    private Queued append(DurableSubscriber bridge, Message message, RetainedMarker marker) {
        Outbox outbox = bridge.session().outbox();
        boolean isValue = marker == RetainedMarker.VALUE;
        // The changes that an entry stands for must not expire with its message.
        Message stored =
                isValue
                        ? message
                        : new Message(
                                message.topic(),
                                message.payload(),
                                message.properties(),
                                Message.NEVER);
        boolean retain = stored.expiresAtMillis() == message.expiresAtMillis();
        int[] identifiers = {marker.identifier()};
        shard.loans().reserve(bridge, stored.bytes(), shard.clock());
        Queued queued = outbox.append(stored, QoS.AT_LEAST_ONCE, retain, identifiers, null);
        outbox.order(queued, MessageKind.RETAINED, null);
        shard.queues().add(bridge.session().row().session(), queued);
        remember(key(bridge, message.topic()), isValue ? CURRENT : queued.seq());
        return queued;
    }

    private void remember(Key key, long position) {
        changed.putLast(key, position);
        if (changed.size() > TOPICS_MAX) {
            changed.pollFirstEntry();
        }
        CompletableFuture<Boolean> superseded = reading.remove(key);
        if (superseded != null) {
            superseded.complete(true);
        }
    }

    /**
     * Appends the topic's current value or its deletion, unless a later entry has it. The bridge's
     * acknowledgement of the CHANGED entry follows it in the log.
     */
    public void requeue(String bridgeId, Topic topic, CompletableFuture<Boolean> done) {
        Client client = shard.clients().get(bridgeId);
        DurableSubscriber bridge = client == null ? null : client.subscriber;
        if (bridge == null) {
            done.complete(false);
            return;
        }
        Key key = key(bridge, topic);
        Long position = changed.get(key);
        if (position != null
                && (position == CURRENT || position >= bridge.session().outbox().sentSeq())) {
            done.complete(true);
            return;
        }
        CompletableFuture<Boolean> running = reading.putIfAbsent(key, done);
        if (running != null) {
            var _ =
                    running.whenComplete(
                            (result, failure) -> {
                                if (failure == null) {
                                    done.complete(result);
                                } else {
                                    done.completeExceptionally(failure);
                                }
                            });
            return;
        }
        // After the barrier, the retained store has every change that this shard has seen.
        shard.routeAnnouncer()
                .await(shard.number(), () -> shard.later(() -> read(bridge, key, done)));
    }

    /** The leadership has ended. Bridges that wait for {@link #requeue} ask the next leader. */
    public void end() {
        Exception cause = new IllegalStateException("the shard's leadership has ended");
        List.copyOf(reading.values()).forEach(each -> each.completeExceptionally(cause));
    }

    private void read(DurableSubscriber bridge, Key key, CompletableFuture<Boolean> done) {
        RetainedQuery query = shard.retained().retained(TopicFilter.of(key.topic().name()));
        shard.retained().read(query, page -> shard.later(() -> receive(bridge, key, page, done)));
    }

    private void receive(
            DurableSubscriber bridge, Key key, RetainedPage page, CompletableFuture<Boolean> done) {
        if (done.isDone()) {
            return;
        }
        if (page.stalled() || !shard.journal().takesMore()) {
            shard.schedule(RETRY_MILLIS, () -> read(bridge, key, done));
            return;
        }
        RetainedRow row = page.rows().isEmpty() ? null : page.rows().getFirst();
        if (bridge.session().ended() || (row != null && needsNoEntry(bridge, row))) {
            remember(key, CURRENT);
            return;
        }
        Message message = row == null ? Message.of(key.topic(), new byte[0]) : row.message();
        commit(bridge, message, RetainedMarker.VALUE);
    }

    /** Appends an entry that belongs to no publication. */
    private void commit(DurableSubscriber bridge, Message message, RetainedMarker marker) {
        shard.queues().begin(message, false, false);
        Queued queued = append(bridge, message, marker);
        shard.journal()
                .whenDurable(
                        () -> {
                            bridge.session().outbox().committed(queued.seq());
                            scheduler.wake(bridge.client());
                        });
    }

    /** Whether the value came from the remote broker, or is already queued at its own QoS. */
    private static boolean needsNoEntry(DurableSubscriber bridge, RetainedRow row) {
        Author author = row.author();
        String topic = row.message().topic().name();
        return (author != null && author.clientId().equals(bridge.clientId()))
                || bridge.session().subscriptions().values().stream()
                        .filter(each -> TopicSets.matches(each.filter().text(), topic))
                        .anyMatch(
                                each -> row.qos().min(each.options().maximumQos()).acknowledged());
    }

    private static Key key(DurableSubscriber bridge, Topic topic) {
        return new Key(bridge.session().row().session(), topic);
    }
}
