package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Author;
import io.carillon.record.Queued;
import io.carillon.record.RetainedRow;
import io.carillon.retain.MissedTopics;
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
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings the retained messages of new subscriptions to a durable session, page by page: only as
 * many as the queue has room for, so that neither fills up memory nor displaces other messages. It
 * goes on while the client is away.
 */
public final class RetainedFeed implements Client.Feed {
    private static final long RETRY_MILLIS = 100;

    /** Topics of which a newer message was queued already; if there are more, all is read anew. */
    private static final int SEEN_MAX = 1_024;

    /** Few while a client is away that may never come back. */
    private static final int SEEN_AWAY_MAX = 32;

    private final ShardContext shard;
    private final Client client;
    private final DurableSession session;
    private final SendScheduler scheduler;
    private final ArrayDeque<Subscription> subscriptions = new ArrayDeque<>();
    private final Set<Topic> seen = new HashSet<>(0);
    private final MissedTopics missed = new MissedTopics();

    /** The topic that is looked up, if the client has missed it; else the whole subscription is. */
    private @Nullable TopicFilter missedTopic;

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
        Subscription first = subscriptions.peek();
        for (Subscription subscription : more) {
            subscriptions.removeIf(
                    each -> each.filter().text().equals(subscription.filter().text()));
            subscriptions.add(subscription);
        }
        if (!isNext(first)) {
            beginAnew();
        }
        resume();
    }

    /**
     * A message that is published with the retain flag has reached the session by itself: an older
     * one that was read in between must not follow it.
     */
    @Override
    public void seen(Topic topic) {
        if (subscriptions.isEmpty()) {
            return;
        }
        if (seen.size()
                >= (reading || client.isConnected() || client.sink() != null
                        ? SEEN_MAX
                        : SEEN_AWAY_MAX)) {
            seen.clear();
            outdated = true;
        }
        seen.add(topic);
    }

    /**
     * A message that is published with the retain flag was dropped, as the client is slow: it gets
     * what is retained there once it takes more.
     */
    @Override
    public void missed(Topic topic) {
        if (!missed.add(topic)) {
            add(MissedTopics.forRetained(session.subscriptions().values()));
        }
    }

    /** Goes on if there is something to read and room for it. */
    @Override
    public void resume() {
        Subscription subscription = next();
        if (reading) {
            return;
        }
        if (subscription == null) {
            client.feed = null;
            return;
        }
        if (!hasRoom()) {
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
        TopicFilter filter = missedTopic == null ? subscription.filter() : missedTopic;
        RetainedQuery asked = query == null ? shard.retained().retained(filter) : query;
        shard.retained().read(asked, page -> shard.later(() -> take(page, asked, subscription)));
    }

    /** What was missed is not to wait in the queue instead, as more would behind it. */
    private boolean hasRoom() {
        ClientChannel channel = client.channel;
        return session.outbox().hasRoom()
                && (missedTopic == null || channel != null && !channel.congested());
    }

    /** The first one that the client has not taken back [MQTT-3.10.4-2] [MQTT3-3.10.4-2]. */
    private @Nullable Subscription next() {
        Subscription next = subscriptions.peek();
        while (next != null && !session.subscriptions().containsKey(next.filter().text())) {
            finish();
            next = subscriptions.peek();
        }
        if (next == null && !missed.isEmpty()) {
            lookUpMissed();
            next = subscriptions.peek();
        }
        return next;
    }

    private void finish() {
        Subscription finished = subscriptions.remove();
        SinkQueue sink = client.sink();
        if (sink != null) {
            sink.covered.add(finished.filter());
        }
        beginAnew();
    }

    private void lookUpMissed() {
        MissedTopics.Wanted next = missed.poll(session.subscriptions().values());
        if (next != null) {
            subscriptions.add(next.subscription());
            missedTopic = next.filter();
            outdated = true; // it may not be retained yet
        }
    }

    private void beginAnew() {
        if (client.sink() == null) { // a sink gets a message once, whichever filter finds it
            seen.clear();
        }
        query = null;
        missedTopic = null;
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

    private void take(RetainedPage page, RetainedQuery asked, Subscription subscription) {
        reading = false;
        if (isOver()) {
            return;
        }
        if (isNext(subscription) && !outdated) {
            queue(page, asked, subscription);
        }
        resume();
    }

    @SuppressWarnings("ReferenceEquality") // the client may have subscribed anew to the same
    private boolean isNext(@Nullable Subscription subscription) {
        return next() == subscription;
    }

    private void queue(RetainedPage page, RetainedQuery asked, Subscription subscription) {
        query = asked;
        for (RetainedRow row : page.rows()) {
            if (!session.outbox().hasRoom() || !shard.journal().takesMore()) {
                return; // the rest is read again when there is room
            }
            if (!seen.contains(row.message().topic())) {
                queue(row, subscription);
            }
            query = asked.continueAfter(row.message().topic());
        }
        query = page.next();
        if (query == null) {
            finish();
        }
    }

    private void queue(RetainedRow row, Subscription subscription) {
        SinkQueue sink = client.sink();
        if (sink != null) {
            queue(row, sink);
            return;
        }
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
                                missedTopic == null || subscription.options().retainAsPublished(),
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
