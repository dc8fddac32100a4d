package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Author;
import io.carillon.record.Queued;
import io.carillon.record.RetainedRow;
import io.carillon.retain.RetainedLookups;
import io.carillon.retain.RetainedLookups.Lookup;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.topic.TopicSets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings the retained messages of new subscriptions to a durable session, page by page: only as
 * many as the queue has room for, so that neither fills up memory nor displaces other messages. It
 * goes on while the client is away.
 */
public final class RetainedFeed implements Client.Feed {
    private static final long RETRY_MILLIS = 100;

    /** Few while a client is away that may never come back. */
    private static final int SEEN_AWAY_MAX = 32;

    private final ShardContext shard;
    private final Client client;
    private final DurableSession session;
    private final SendScheduler scheduler;
    private final RetainedLookups lookups = new RetainedLookups();
    private @Nullable Lookup lookup;
    private @Nullable RetainedQuery query;
    private boolean reading;

    /** Whether more was queued than is remembered: nothing counts that was read before. */
    private boolean outdated;

    private RetainedFeed(
            ShardContext shard, Client client, DurableSession session, SendScheduler scheduler) {
        this.shard = shard;
        this.client = client;
        this.session = session;
        this.scheduler = scheduler;
    }

    /** The one of a client, which ends when it has brought everything. */
    public static RetainedFeed of(
            ShardContext shard, Client client, DurableSession session, SendScheduler scheduler) {
        if (client.feed instanceof RetainedFeed running) {
            return running;
        }
        RetainedFeed feed = new RetainedFeed(shard, client, session, scheduler);
        client.feed = feed;
        return feed;
    }

    /** What comes for a filter begins anew if it was under way. */
    public void add(List<Subscription> more) {
        for (Subscription added : more) {
            lookups.add(added);
            if (lookup != null && filterOf(lookup).equals(added.filter().text())) {
                reset();
            }
        }
        resume();
    }

    @Override
    public void seen(Topic topic) {
        boolean active = reading || client.isConnected() || client.sink() != null;
        int max = active ? RetainedLookups.TOPICS_MAX : SEEN_AWAY_MAX;
        outdated |= lookup != null && !lookups.supersede(topic, max);
    }

    @Override
    public void missed(Topic topic) {
        lookups.missed(topic, session.subscriptions().values());
    }

    /** Goes on if there is something to read and room for it. */
    @Override
    public void resume() {
        Lookup current = next();
        if (reading) {
            return;
        }
        if (current == null) {
            client.feed = null;
            return;
        }
        if (!hasRoom(current)) {
            return;
        }
        reading = true;
        if (!shard.journal().takesMore()) {
            shard.schedule(RETRY_MILLIS, this::retry);
            return;
        }
        if (outdated) { // what was queued is read only once it is retained
            outdated = false;
            shard.routeAnnouncer().await(shard.number(), () -> shard.later(this::retry));
            return;
        }
        RetainedQuery asked = query == null ? shard.retained().retained(current.filter()) : query;
        shard.retained().read(asked, page -> shard.later(() -> take(page, asked, current)));
    }

    /** What was missed is not to wait in the queue instead, as more would behind it. */
    private boolean hasRoom(Lookup current) {
        ClientChannel channel = client.channel;
        return session.outbox().hasRoom()
                && (!current.missed() || channel != null && !channel.congested());
    }

    /** The first one that the client has not taken back [MQTT-3.10.4-2] [MQTT3-3.10.4-2]. */
    private @Nullable Lookup next() {
        while (lookup == null || !session.subscriptions().containsKey(filterOf(lookup))) {
            if (lookup != null) {
                finish(lookup);
            }
            lookup = lookups.poll(session.subscriptions().values());
            if (lookup == null) {
                return null;
            }
            outdated |= lookup.missed(); // it may not be retained yet
        }
        return lookup;
    }

    private static String filterOf(Lookup lookup) {
        return lookup.subscription().filter().text();
    }

    private void finish(Lookup finished) {
        SinkQueue sink = client.sink();
        if (sink != null) {
            sink.covered.add(finished.subscription().filter());
        }
        reset();
    }

    private void reset() {
        if (client.sink() == null) { // a sink gets a message once, whichever filter finds it
            lookups.clearSuperseded();
        }
        query = null;
        lookup = null;
    }

    private void retry() {
        reading = false;
        if (!isOver()) {
            resume();
        }
    }

    private boolean isOver() {
        return session.ended() || !shard.journal().isOpen();
    }

    @SuppressWarnings("ReferenceEquality") // the client may have repeated the subscription
    private void take(RetainedPage page, RetainedQuery asked, Lookup current) {
        reading = false;
        if (isOver()) {
            return;
        }
        if (next() == current && !outdated) {
            queue(page, asked, current);
        }
        resume();
    }

    private void queue(RetainedPage page, RetainedQuery asked, Lookup current) {
        query = asked;
        for (RetainedRow row : page.rows()) {
            if (!session.outbox().hasRoom() || !shard.journal().takesMore()) {
                return; // the rest is read again when there is room
            }
            if (!lookups.isSuperseded(row.message().topic())) {
                queue(row, current);
            }
            query = asked.continueAfter(row.message().topic());
        }
        query = page.next();
        if (query == null) {
            finish(current);
        }
    }

    private void queue(RetainedRow row, Lookup current) {
        SinkQueue sink = client.sink();
        if (sink != null) {
            queue(row, sink);
            return;
        }
        Subscription subscription = current.subscription();
        QoS qos = row.qos().min(subscription.options().maximumQos());
        if (!qos.acknowledged() && !client.isConnected() && !shard.settings().qos0WhileOffline()) {
            shard.metrics().droppedOffline.increment();
            return;
        }
        int identifier = subscription.identifier();
        shard.queues().begin(row.message(), false, false);
        Queued queued =
                session.outbox()
                        .offer(
                                row.message(),
                                qos,
                                // [MQTT3-3.3.1-8] if it comes by a new subscription
                                !current.missed() || subscription.options().retainAsPublished(),
                                identifier == 0 ? Publish.NO_IDENTIFIERS : new int[] {identifier},
                                null,
                                new ClientEffects(shard, client));
        if (queued == null) {
            shard.metrics().queueFull.increment(); // larger than the whole queue
            return;
        }
        shard.queues().add(session.row().session(), queued);
        sendOnceStored(queued);
    }

    private void queue(RetainedRow row, SinkQueue sink) {
        Author author = row.author();
        String publisher = author == null ? null : author.clientId();
        Topic topic = row.message().topic();
        if (!sink.session.takes(topic, publisher)
                || sink.covered.stream()
                        .anyMatch(filter -> TopicSets.matches(filter.text(), topic.name()))) {
            return;
        }
        shard.queues().begin(row.message(), false, false);
        Queued queued =
                SinkWriter.offer(
                        shard,
                        client,
                        new Publication(
                                row.message(),
                                row.qos(),
                                true,
                                publisher,
                                0,
                                null,
                                author == null ? null : author.principal()));
        if (queued == null) {
            sink.dropped++;
        } else {
            sendOnceStored(queued);
        }
    }

    private void sendOnceStored(Queued queued) {
        shard.journal()
                .whenDurable(
                        () -> {
                            session.outbox().committed(queued.seq());
                            scheduler.wake(client);
                        });
    }
}
