package io.carillon.session;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.StreamOffset;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.AccessPeriod;
import io.carillon.record.InboundRow;
import io.carillon.record.RefusalRow;
import io.carillon.record.ReplayCursor;
import io.carillon.record.SelectedMember;
import io.carillon.record.SessionRow;
import io.carillon.record.ShardRecord.SessionSaved;
import io.carillon.record.ShardRecord.SubscriptionRemoved;
import io.carillon.record.ShardRecord.SubscriptionSaved;
import io.carillon.record.StreamCursor;
import io.carillon.record.SubscriptionRow;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A persistent session: its subscriptions, its queue, and the exchanges in flight in both
 * directions. Modified only on its shard's loop. Every change that must survive a restart is
 * appended as a record.
 */
public final class DurableSession {
    private final Outbox outbox;
    private final Inbound inbound;
    private final Map<String, Subscription> subscriptions = new LinkedHashMap<>(4);
    private Map<String, ReplayCursor> replays = Map.of();
    private Map<String, StreamCursor> streams = Map.of();
    private @Nullable Map<String, List<AccessPeriod>> access;
    private SessionRow row;
    private int sharedSubscriptions;
    private long subscriptionBytes;
    private long accessBytes;
    private boolean ended;

    private DurableSession(SessionRow row, Outbox outbox) {
        this.row = row;
        this.outbox = outbox;
        this.inbound = new Inbound(row.session());
    }

    public static DurableSession opened(SessionRow row, QueueStore store, QueueLimits limits) {
        return new DurableSession(row, new Outbox(row.session(), store, limits));
    }

    /**
     * Creates a session from its stored row. The {@code restore} methods then add its subscriptions
     * and exchanges.
     */
    public static DurableSession restored(SessionRow row, QueueStore store, QueueLimits limits) {
        boolean crashed = row.live();
        return new DurableSession(
                row,
                new Outbox(row.session(), store, limits, row.sentSeq(), crashed, row.sentMax()));
    }

    public void restore(SubscriptionRow stored) {
        put(stored.subscription());
        setReplay(stored.subscription().filter().text(), stored.replay());
        setStream(stored.subscription().filter().text(), stored.stream());
        if (stored.access() != null) {
            setAccess(stored.subscription().filter().text(), stored.access());
        }
    }

    public void restore(long lastNumber) {
        inbound.restore(lastNumber);
    }

    public void restore(int packetId, InboundRow exchange) {
        inbound.restore(packetId, exchange);
    }

    public void restore(int packetId, RefusalRow refusal) {
        inbound.restore(packetId, refusal);
    }

    public SessionRow row() {
        return row;
    }

    public Outbox outbox() {
        return outbox;
    }

    public Inbound inbound() {
        return inbound;
    }

    /** Returns an unmodifiable view of its subscriptions, by filter. */
    public Map<String, Subscription> subscriptions() {
        return Collections.unmodifiableMap(subscriptions);
    }

    /** The cursors of its pending retained replays, by filter. Callers must not modify the map. */
    public Map<String, ReplayCursor> replays() {
        return replays;
    }

    /** Changes a cursor in memory; null removes it. */
    public void setReplay(String filter, @Nullable ReplayCursor cursor) {
        if (cursor != null) {
            replays = replays.isEmpty() ? new LinkedHashMap<>(2) : replays;
            replays.put(filter, cursor);
        } else if (replays.containsKey(filter)) {
            replays.remove(filter);
            replays = replays.isEmpty() ? Map.of() : replays;
        }
    }

    /**
     * A cursor for each {@code $stream/} subscription, by filter. Callers must not modify the map.
     */
    public Map<String, StreamCursor> streams() {
        return streams;
    }

    /** Changes a reader's cursor in memory. */
    public void setStream(String filter, StreamCursor cursor) {
        if (streams.containsKey(filter)) {
            streams.put(filter, cursor);
        }
    }

    /** The stored periods of the filters that have any; null if the session has no such record. */
    public @Nullable Map<String, List<AccessPeriod>> access() {
        return access;
    }

    /** The estimated memory of {@link #access()}. */
    public long accessBytes() {
        return accessBytes;
    }

    /** Sets what the subscription's next row will store. */
    public void setAccess(String filter, List<AccessPeriod> periods) {
        if (access == null || access.isEmpty()) {
            access = periods.isEmpty() ? Map.of() : new LinkedHashMap<>(2);
        }
        accessBytes +=
                SessionBytes.ofHistory(periods)
                        - SessionBytes.ofHistory(access.getOrDefault(filter, List.of()));
        if (!periods.isEmpty()) {
            access.put(filter, periods);
        } else if (access.containsKey(filter)) {
            access.remove(filter);
        }
    }

    public SubscriptionSaved saved(
            Subscription subscription, @Nullable ReplayCursor replay, boolean added) {
        StreamCursor stream =
                streams.getOrDefault(subscription.filter().text(), StreamCursor.INITIAL);
        List<AccessPeriod> periods =
                access == null
                        ? null
                        : access.getOrDefault(subscription.filter().text(), List.of());
        return new SubscriptionSaved(
                row.session(), new SubscriptionRow(subscription, replay, stream, periods), added);
    }

    public boolean hasSharedSubscription() {
        return sharedSubscriptions > 0;
    }

    /** Returns the memory of its subscriptions, as estimated by {@link SessionBytes}. */
    public long subscriptionBytes() {
        return subscriptionBytes;
    }

    /** Returns its estimated memory, including its will but not its queue. */
    public long bytes() {
        return bytesWithoutExchanges() + inbound.bytes();
    }

    /** Returns {@link #bytes} without the inbound QoS 2 state. */
    public long bytesWithoutExchanges() {
        return SessionBytes.of(row.clientId(), row.principal(), row.willBytes())
                + subscriptionBytes;
    }

    /** Returns true once the session has ended. Anything that still arrives for it is dropped. */
    public boolean ended() {
        return ended;
    }

    public void end() {
        ended = true;
        outbox.detach();
    }

    /** Replaces the row in memory only. The change is stored by another record, or later. */
    public void replace(SessionRow newRow) {
        row = newRow;
    }

    public void save(SessionRow newRow, boolean opened, Effects effects) {
        row = newRow;
        effects.append(new SessionSaved(newRow, opened));
    }

    /** Attaches a connection. Sending starts with the next {@link Outbox#sendQueued}. */
    public void attach(int receiveMaximum) {
        outbox.attach(receiveMaximum);
        inbound.attached();
    }

    /**
     * Like {@link #attach}, for a connection that continues from an earlier leader, and has not
     * waited for a commit.
     */
    public void reattach(int receiveMaximum) {
        attach(receiveMaximum);
        Objects.requireNonNull(outbox.sender()).reattached();
        inbound.reattached();
    }

    /** The client is gone; returns the record to store. */
    public SessionSaved detach(SessionRow lastRow, long nowMillis) {
        outbox.detach();
        row = lastRow.detached(nowMillis, outbox.sentSeq());
        return new SessionSaved(row, false);
    }

    /**
     * Adds a subscription, replacing one with the same filter [MQTT-3.8.4-3].
     *
     * @return true if the filter is new
     */
    public boolean subscribe(Subscription subscription, Effects effects) {
        return subscribe(subscription, null, effects);
    }

    public boolean subscribe(
            Subscription subscription, @Nullable ReplayCursor replay, Effects effects) {
        Subscription before = put(subscription);
        if (!subscription.equals(before)) {
            store(subscription, before, replay, effects);
        }
        return before == null;
    }

    /** Subscribes to a stream. An existing reader keeps its position. */
    public void subscribeToStream(Subscription subscription, StreamOffset start, Effects effects) {
        subscribeToStream(subscription, StreamCursor.startingAt(start), effects);
    }

    public void subscribeToStream(Subscription subscription, StreamCursor start, Effects effects) {
        String filter = subscription.filter().text();
        Subscription before = put(subscription);
        if (streams.replace(filter, StreamCursor.INITIAL, start) || !subscription.equals(before)) {
            store(subscription, before, replays.get(filter), effects);
        }
    }

    /** Undoes a change that the log refuses, or its repetition would seem to be stored already. */
    private void store(
            Subscription subscription,
            @Nullable Subscription before,
            @Nullable ReplayCursor replay,
            Effects effects) {
        try {
            effects.append(saved(subscription, replay, before == null));
        } catch (RuntimeException e) {
            if (before == null) {
                remove(subscription);
            } else {
                put(before);
            }
            throw e;
        }
    }

    private @Nullable Subscription put(Subscription subscription) {
        Subscription before = subscriptions.put(subscription.filter().text(), subscription);
        if (before == null) {
            subscriptionBytes += SessionBytes.of(subscription.filter());
            sharedSubscriptions += subscription.filter().isShared() ? 1 : 0;
            if (StreamFilter.of(subscription.filter()) != null) {
                streams = streams.isEmpty() ? new LinkedHashMap<>(2) : streams;
                streams.put(subscription.filter().text(), StreamCursor.INITIAL);
            }
        }
        return before;
    }

    /** Removes and returns the subscription with that filter, or returns null if there is none. */
    public @Nullable Subscription unsubscribe(String filter, Effects effects) {
        Subscription removed = subscriptions.get(filter);
        if (removed != null) {
            // Append first: if that is refused, the subscription must remain, so that it is found
            // when the session is removed from the trie.
            effects.append(new SubscriptionRemoved(row.session(), filter));
            remove(removed);
        }
        return removed;
    }

    private void remove(Subscription subscription) {
        String filter = subscription.filter().text();
        subscriptions.remove(filter);
        if (access != null) {
            setAccess(filter, List.of());
        }
        if (!streams.isEmpty()) {
            streams.remove(filter);
        }
        subscriptionBytes -= SessionBytes.of(subscription.filter());
        sharedSubscriptions -= subscription.filter().isShared() ? 1 : 0;
    }

    /**
     * Handles a QoS 2 PUBLISH from the client.
     *
     * @param picks the selected members of shared subscriptions, used if the message is new
     * @return the exchange under which to route it, or null if there is nothing to route
     */
    public Inbound.@Nullable Exchange publish(
            Publish packet, List<SelectedMember> picks, long nowMillis, Effects effects) {
        return inbound.publish(packet, picks, nowMillis, effects);
    }

    public void routed(Inbound.Exchange exchange, PublishOutcome outcome, Effects effects) {
        inbound.routed(exchange, outcome, effects);
    }

    public void acknowledge(Packet packet, Effects effects) {
        OutboxSender sender = outbox.sender();
        if (packet instanceof Pubrel pubrel) {
            inbound.pubrel(pubrel, effects);
        } else if (sender != null) {
            sender.acknowledge(packet, effects);
        }
    }
}
