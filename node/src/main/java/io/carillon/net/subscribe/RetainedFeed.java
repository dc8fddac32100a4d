package io.carillon.net.subscribe;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.connection.RouteBarrier;
import io.carillon.record.RetainedRow;
import io.carillon.retain.MissedTopics;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings retained messages to new subscriptions of a transient session: page by page, of which the
 * next is read meanwhile, and no more than the client has taken. Subscriptions are served one after
 * the other, each at most once for every SUBSCRIBE and together at most as many as there are.
 */
@OnEventLoop
public final class RetainedFeed {
    /** So many messages may wait in the session for more retained ones to be added. */
    public static final int WAITING_MAX = 64;

    /**
     * Topics of which a newer message was delivered already; if there are more, all is read anew.
     */
    private static final int SEEN_MAX = 1_024;

    private final ClientConnection connection;
    private final List<RetainedSource> sources;
    private final RouteBarrier stored;
    private final TransientSubscriber session;

    /** Subscriptions whose turn has not come, by filter. */
    private final LinkedHashMap<String, Subscription> waiting = new LinkedHashMap<>(0);

    private final Set<Topic> seen = new HashSet<>(0);

    private final MissedTopics missed = new MissedTopics();

    // For the subscription at hand.
    private @Nullable Subscription subscription;

    /** What is looked up for it: its filter, or a topic that was missed. */
    private @Nullable TopicFilter filter;

    private final Queue<RetainedSource> sourcesLeft = new ArrayDeque<>(2);
    private @Nullable RetainedSource source;
    private @Nullable RetainedQuery query;
    private Iterator<RetainedRow> rows = List.<RetainedRow>of().iterator();
    private boolean reading;
    private @Nullable Page ahead;

    /** What {@link #rows} was asked for with, and the last topic of it that was delivered. */
    private @Nullable RetainedQuery asked;

    private @Nullable Topic delivered;

    /** Numbers what is read: a page that is not the last one asked for came too late. */
    private long reads;

    private record Page(RetainedQuery asked, RetainedPage content) {}

    /**
     * A feed that has nothing to bring.
     *
     * @param stored runs a task once messages that were delivered by now are retained
     */
    RetainedFeed(
            ClientConnection connection,
            List<RetainedSource> sources,
            RouteBarrier stored,
            TransientSubscriber session) {
        this.connection = connection;
        this.sources = sources;
        this.stored = stored;
        this.session = session;
    }

    /** Looks up what is retained for a subscription, after those that wait. */
    void add(Subscription added) {
        waiting.put(added.filter().text(), added);
    }

    /**
     * A message that is published with the retain flag reaches the client by itself: an older one
     * that was read in between must not follow it.
     */
    void seen(Topic topic) {
        if (subscription == null) {
            return;
        }
        if (seen.size() == SEEN_MAX) {
            readAnew();
        }
        seen.add(topic);
    }

    /**
     * A message that is published with the retain flag was dropped, as the client is slow: it gets
     * what is retained there once it takes more.
     */
    void missed(Topic topic) {
        if (!missed.add(topic)) {
            MissedTopics.forRetained(session.subscriptions()).forEach(this::add);
        }
    }

    /** Whatever was read may be old: the rest is read again once it holds what was delivered. */
    private void readAnew() {
        seen.clear();
        rows = List.<RetainedRow>of().iterator();
        ahead = null;
        if (asked != null) {
            query = delivered == null ? asked : asked.continueAfter(delivered);
        }
        readOnceStored();
    }

    private void readOnceStored() {
        reading = true;
        long number = ++reads;
        stored.await(() -> connection.deliveryLoop().post(() -> readAgain(number)));
    }

    private void readAgain(long number) {
        if (number == reads) {
            reading = false;
            read();
            sendNext();
        }
    }

    /** Goes on as far as there is room. */
    void sendNext() {
        while (session.hasRoom()) {
            Subscription current = subscription;
            if (current == null) {
                if (reading || !begin()) { // a page for the one before may still come
                    return;
                }
            } else if (!session.subscribed(current.filter().text())) {
                subscription = null;
                ahead = null;
            } else if (rows.hasNext()) {
                deliver(rows.next(), current);
            } else if (ahead != null) {
                turn(ahead);
            } else if (reading) {
                return;
            } else {
                readOn();
            }
        }
    }

    private boolean begin() {
        if (!waiting.isEmpty()) {
            Subscription next = waiting.pollFirstEntry().getValue();
            begin(next, next.filter());
            return true;
        }
        if (missed.isEmpty()) {
            return false; // nearly always, and once for each acknowledgement
        }
        MissedTopics.Wanted next = missed.poll(session.subscriptions());
        if (next == null) {
            return false;
        }
        begin(next.subscription(), next.filter());
        readOnceStored();
        return true;
    }

    private void begin(Subscription next, TopicFilter lookedUp) {
        subscription = next;
        filter = lookedUp;
        seen.clear();
        sourcesLeft.clear();
        sourcesLeft.addAll(sources);
        source = null;
        query = null;
        asked = null;
        delivered = null;
        rows = List.<RetainedRow>of().iterator();
    }

    private void deliver(RetainedRow row, Subscription to) {
        delivered = row.message().topic();
        if (!seen.contains(row.message().topic())) {
            boolean asNew = to.filter().equals(filter);
            session.deliverRetained(row.message(), row.qos(), to, asNew);
        }
    }

    private void readOn() {
        if (query == null) {
            source = sourcesLeft.poll();
            if (source == null || filter == null) {
                subscription = null;
                return;
            }
            query = source.retained(filter);
            asked = null;
            delivered = null;
        }
        read();
    }

    private void read() {
        RetainedQuery next = query;
        if (source != null && next != null) {
            reading = true;
            long number = ++reads;
            source.read(
                    next,
                    page ->
                            connection
                                    .deliveryLoop()
                                    .post(() -> take(number, new Page(next, page))));
        }
    }

    private void take(long number, Page page) {
        if (number != reads) {
            return;
        }
        reading = false;
        if (subscription != null) {
            ahead = page;
        }
        sendNext();
    }

    private void turn(Page page) {
        ahead = null;
        asked = page.asked();
        delivered = null;
        rows = page.content().rows().iterator();
        query = page.content().next();
        read();
    }
}
