package io.carillon.net.subscribe;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.connection.RouteBarrier;
import io.carillon.record.RetainedRow;
import io.carillon.retain.RetainedLookups;
import io.carillon.retain.RetainedLookups.Lookup;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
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

    private final ClientConnection connection;
    private final List<RetainedSource> sources;
    private final RouteBarrier stored;
    private final TransientSubscriber session;

    private final RetainedLookups lookups = new RetainedLookups();
    private @Nullable Lookup lookup;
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
        lookups.add(added);
    }

    void seen(Topic topic) {
        if (lookup != null && !lookups.supersede(topic, RetainedLookups.TOPICS_MAX)) {
            reread();
        }
    }

    void missed(Topic topic) {
        lookups.missed(topic, session.subscriptions());
    }

    /** Whatever was read may be old: the rest is read again once it holds what was delivered. */
    private void reread() {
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
            Lookup current = lookup;
            if (current == null) {
                if (reading || !begin()) { // a page for the one before may still come
                    return;
                }
            } else if (!session.subscribed(current.subscription().filter().text())) {
                lookup = null;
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
        Lookup next = lookups.isEmpty() ? null : lookups.poll(session.subscriptions());
        if (next == null) {
            return false; // the common case: this runs for each acknowledgement
        }
        lookup = next;
        lookups.clearSuperseded();
        sourcesLeft.clear();
        sourcesLeft.addAll(sources);
        source = null;
        query = null;
        asked = null;
        delivered = null;
        rows = List.<RetainedRow>of().iterator();
        if (next.missed()) {
            readOnceStored();
        }
        return true;
    }

    private void deliver(RetainedRow row, Lookup to) {
        delivered = row.message().topic();
        if (!lookups.isSuperseded(row.message().topic())) {
            boolean asNew = to.subscription().filter().equals(to.filter());
            session.deliverRetained(row.message(), row.qos(), to.subscription(), asNew);
        }
    }

    private void readOn() {
        if (query == null) {
            source = sourcesLeft.poll();
            if (source == null || lookup == null) {
                lookup = null;
                return;
            }
            query = source.retained(lookup.filter());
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
        if (lookup != null) {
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
