package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.Queued;
import io.carillon.session.DurableSession;
import io.carillon.session.PublishOutcome;
import io.carillon.session.QueueExit;
import io.carillon.shard.queue.Reassignment;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.ShardContext;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives the backlog of shared subscribers that stay offline to connected members, one page at a
 * time. A message is removed after the other member has stored it, which can duplicate it; so QoS 2
 * messages stay. Bounded by the sessions.
 */
final class OfflineMembers {
    private static final int PAGE_ENTRIES = 256;
    private static final long PAGE_BYTES = 1024 * 1024;
    private static final int VISITS_MAX = 1_000;

    private final ShardContext shard;
    private final long timeoutMillis;

    /** With the position from which each queue is still to be read. */
    private final LinkedHashMap<Client, Long> members = new LinkedHashMap<>();

    private int unanswered;

    OfflineMembers(ShardContext shard) {
        this.shard = shard;
        this.timeoutMillis = shard.settings().features().shared().offlineMillis();
    }

    /** The client has gone offline, or its session was loaded. */
    void add(Client client) {
        if (timeoutMillis > 0) {
            members.put(client, 0L);
        }
    }

    void remove(Client client) {
        members.remove(client);
    }

    /** Called about once a second. */
    void tick() {
        for (int left = Math.min(VISITS_MAX, members.size());
                left > 0 && unanswered == 0 && shard.journal().takesMore();
                left--) {
            var next = members.pollFirstEntry();
            Client client = next.getKey();
            DurableSession session = client.session;
            if (session != null && !session.row().live() && session.hasSharedSubscription()) {
                members.put(client, next.getValue());
                if (isDue(session) && next.getValue() < session.outbox().endSeq()) {
                    reassignPage(client, session, next.getValue());
                }
            }
        }
    }

    private boolean isDue(DurableSession session) {
        return session.row().detachedAtMillis() + timeoutMillis <= shard.clock().earliestMillis()
                && session.subscriptions().values().stream()
                        .map(Subscription::filter)
                        .anyMatch(
                                filter -> filter.isShared() && shard.trie().hasReadyMember(filter));
    }

    private void reassignPage(Client client, DurableSession session, long from) {
        long end = session.outbox().endSeq();
        List<Queued> page =
                shard.queues()
                        .readSome(session.row().session(), from, end, PAGE_ENTRIES, PAGE_BYTES);
        long attachment = client.attachment;
        Set<Long> stored = new HashSet<>();
        for (Queued queued : page) {
            Consumer<PublishOutcome> answered =
                    outcome -> {
                        if (outcome.isSuccess()) {
                            stored.add(queued.seq());
                        }
                        if (--unanswered == 0
                                && !stored.isEmpty()
                                && client.attachment == attachment
                                && !session.ended()) {
                            removeFromQueue(client, session, stored);
                        }
                    };
            if (isMovable(session, queued) && Reassignment.start(shard, client, queued, answered)) {
                unanswered++;
            }
        }
        long pageEnd = page.isEmpty() ? end : page.getLast().seq() + 1;
        members.put(
                client,
                page.stream()
                        .filter(queued -> isMovable(session, queued))
                        .mapToLong(Queued::seq)
                        .findFirst()
                        .orElse(pageEnd));
    }

    /**
     * The member's own subscription keeps the group alive, so the message cannot end up nowhere.
     */
    private static boolean isMovable(DurableSession session, Queued queued) {
        return queued.qos() != QoS.EXACTLY_ONCE
                && queued.sharedFilter() != null
                && session.subscriptions().containsKey(queued.sharedFilter());
    }

    /** Reads them again, since a purge may have removed some. */
    private void removeFromQueue(Client client, DurableSession session, Set<Long> positions) {
        shard.journal().requireRoom();
        ClientEffects effects = new ClientEffects(shard, client);
        for (Queued queued :
                shard.queues()
                        .read(
                                session.row().session(),
                                Collections.min(positions),
                                Collections.max(positions) + 1,
                                Integer.MAX_VALUE,
                                Long.MAX_VALUE)) {
            if (positions.contains(queued.seq())) {
                session.outbox().remove(queued, QueueExit.MOVED, effects);
            }
        }
        shard.onceStored(this::tick);
    }
}
