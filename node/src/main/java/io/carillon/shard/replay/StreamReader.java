package io.carillon.shard.replay;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.StreamOffset;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.StreamCursor;
import io.carillon.shard.api.ReplayRights;
import io.carillon.stream.PageMemory;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import io.carillon.stream.StreamSpec;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls pages of a stream for one subscription. History and live messages take the same path, so
 * there is no switch between them.
 */
final class StreamReader {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");
    private static final String GAP_PROPERTY = "stream-gap";
    private static final int PAGE_MESSAGES = 256;
    private static final int PAGE_MESSAGES_MIN = 16;
    private static final int PAGE_BYTES = 64 * 1024;
    private static final long WAIT_MILLIS = 20_000;
    private static final long LOG_INTERVAL_MILLIS = 60_000;

    private final StreamCatalog catalog;
    private final ReaderSession session;
    private final StreamFilter filter;
    private final Runnable wake;
    private Subscription subscription;
    private StreamCursor cursor = StreamCursor.INITIAL;
    private @Nullable CompletableFuture<?> request;
    private boolean paused;
    private boolean revoked;
    private boolean closed;
    private boolean droppedPage;
    private String lastProblem = "";
    private long nextLogMillis;

    /** Shrinks while memory is too short to keep what the session cannot take at once. */
    private int pageMessages = PAGE_MESSAGES;

    /** The size of a dropped page's next message; without room for it, a read would be wasted. */
    private int neededBytes;

    // The current page.
    private PageMemory.@Nullable Lease lease;
    private final ArrayDeque<StreamEntry> entries = new ArrayDeque<>(0);
    private long[] pageEnd = {};
    private Predicate<Topic> readable = _ -> false;

    StreamReader(
            StreamCatalog catalog,
            ReaderSession session,
            Subscription subscription,
            Runnable wake) {
        this.catalog = catalog;
        this.session = session;
        this.subscription = subscription;
        this.filter = Objects.requireNonNull(StreamFilter.of(subscription.filter()));
        this.wake = wake;
    }

    void update(Subscription changed, StreamCursor start) {
        subscription = changed;
        if (cursor.equals(StreamCursor.INITIAL)) {
            cursor = start;
        }
        cancel(); // it may wait on a stream that was replaced
        refresh();
    }

    boolean hasStarted() {
        return cursor.isResolved() || (paused && !startsAtEnd());
    }

    private boolean startsAtEnd() {
        return cursor.sinceMillis() == StreamOffset.LATEST.millis();
    }

    boolean isWaitingForStore() {
        return request != null;
    }

    /**
     * Whether it is reading a dropped page again. Ends with the next {@link #refresh} at the
     * latest.
     */
    boolean isRereading() {
        return droppedPage && request != null;
    }

    /** Drops the page: a stalled client holds no memory, and erasures and revocations apply. */
    void refresh() {
        paused = false;
        droppedPage = !entries.isEmpty() || (droppedPage && request == null);
        if (request == null) {
            dropPage();
        }
    }

    private void dropPage() {
        if (!entries.isEmpty()) {
            neededBytes = entries.element().bytes();
            entries.clear();
        }
        if (lease != null) {
            lease.release();
            lease = null;
        }
    }

    private boolean mayKeepPage() {
        return lease != null && lease.keep();
    }

    void close() {
        closed = true;
        dropPage();
        cancel();
    }

    private void cancel() {
        CompletableFuture<?> pending = request;
        request = null;
        if (pending != null) {
            pending.cancel(false);
        }
    }

    /** Returns whether it consumed a message. */
    boolean advance(boolean mayDeliver) {
        int before = entries.size();
        while (mayDeliver && !entries.isEmpty() && session.hasRoom(entries.element().bytes())) {
            deliver(entries.remove());
        }
        int consumed = before - entries.size();
        if (!entries.isEmpty() && !mayKeepPage()) {
            pageMessages = Math.max(PAGE_MESSAGES_MIN, consumed);
            droppedPage = true;
            dropPage();
        } else if (entries.isEmpty() && request == null) {
            pageMessages = Math.min(PAGE_MESSAGES, pageMessages + consumed);
            dropPage();
        }
        requestNext(mayDeliver);
        return consumed > 0;
    }

    private void requestNext(boolean mayDeliver) {
        if (closed || paused || request != null || !entries.isEmpty()) {
            return;
        }
        StreamSpec stream = catalog.find(filter.stream());
        if (stream == null) {
            awaitDeclaration();
        } else if (!cursor.isResolved()) {
            resolve(stream);
        } else if (cursor.stream() != stream.id().key()) {
            restartIn(stream);
        } else if (revoked) {
            await(session.rights().copy(), this::authorize);
        } else if (mayDeliver && session.hasRoom(neededBytes)) {
            read(stream);
        }
    }

    private void awaitDeclaration() {
        paused = true;
        if (startsAtEnd()) {
            move(StreamCursor.startingAt(new StreamOffset(session.nowMillis())));
        } else if (cursor.isResolved() && catalog.isComplete()) {
            warn("the stream no longer exists; create it again or unsubscribe");
        }
    }

    /** All messages of a stream that was created again are newer than the subscription. */
    private void restartIn(StreamSpec stream) {
        if (catalog.isComplete()) {
            move(StreamCursor.startingAt(new StreamOffset(cursor.sinceMillis())));
            resolve(stream);
        }
    }

    private void resolve(StreamSpec stream) {
        long since = startsAtEnd() ? 0 : cursor.sinceMillis();
        CompletableFuture<long[]> start =
                catalog.store().resolve(stream.id(), topics(stream), cursor.sinceMillis());
        // A time remains valid, so an unavailable partition need not delay the others.
        await(
                startsAtEnd()
                        ? start
                        : start.exceptionally(
                                _ -> StreamRead.of(stream.id(), topics(stream)).position()),
                offsets -> move(new StreamCursor(stream.id().key(), since, offsets, 0)));
    }

    /** A lone {@code #} stands for the whole stream, also if its topics begin with {@code $}. */
    private TopicFilter topics(StreamSpec stream) {
        String pattern =
                filter.pattern().equals("#") && stream.filter().startsWith("$")
                        ? stream.filter().split("/", 2)[0] + "/#"
                        : filter.pattern();
        return new TopicFilter(pattern, null, pattern);
    }

    private void read(StreamSpec stream) {
        StreamRead read =
                StreamRead.of(stream.id(), topics(stream))
                        .at(cursor.offsets())
                        .between(cursor.sinceMillis(), Long.MAX_VALUE)
                        .limit(pageMessages, PAGE_BYTES)
                        .waiting(WAIT_MILLIS);
        PageMemory.Lease next = catalog.store().pageMemory().lease();
        lease = next;
        neededBytes = 0;
        CompletableFuture<StreamPage> page = catalog.store().read(read);
        request = page;
        var _ =
                page.thenAccept(next::charge)
                        .whenComplete(
                                (_, _) -> session.post(() -> completed(page, this::checkRights)));
    }

    /** Permissions are checked after the wait for a page, during which they may change. */
    private void checkRights(StreamPage page) {
        CompletableFuture<ReplayRights> current = session.rights().copy();
        if (current.isDone() || mayKeepPage()) {
            await(current, rights -> receive(page, rights));
        } else {
            dropPage();
            await(current, this::authorize);
        }
    }

    private void authorize(ReplayRights rights) {
        readable = rights.topics();
        revoked = !rights.history().test(filter);
        paused = revoked;
        if (revoked) {
            warn("the ACL does not allow it; the reader keeps its position until a rule does");
        }
    }

    private void receive(StreamPage page, ReplayRights rights) {
        droppedPage = false;
        authorize(rights);
        if (revoked) {
            return;
        }
        // Moves past all gaps now, so that rereading a part of the page reports none twice.
        long[] first = page.next().clone();
        page.entries().reversed().forEach(entry -> first[entry.partition()] = entry.offset());
        move(cursor.at(first).withGap(cursor.gap() + page.overtaken()));
        entries.addAll(page.entries());
        pageEnd = page.next();
        paused = page.unavailable() && page.atEnd() && entries.isEmpty();
        if (page.overtaken() > 0) {
            session.overtaken(subscription);
            warn(
                    "retention overtook the reader, which continues at the oldest message; raise the stream's maxAge or maxBytes, or read faster");
        }
    }

    private void deliver(StreamEntry entry) {
        StreamCursor next =
                entries.isEmpty()
                        ? cursor.at(pageEnd)
                        : cursor.past(entry.partition(), entry.offset());
        SubscriptionOptions options = subscription.options();
        Message message = entry.message();
        QoS qos = entry.qos().min(options.maximumQos());
        if (!readable.test(message.topic())) {
            session.denied(message.topic(), qos);
        } else if (!(options.noLocal() && session.clientId().equals(entry.clientId()))) {
            Message marked = withGap(message);
            try {
                session.deliver(
                        marked, qos, entry.retain() && options.retainAsPublished(), subscription);
            } catch (RuntimeException e) {
                dropPage(); // the cursor still points at this entry
                throw e;
            }
            next = next.withGap(session.exceedsQueue(marked, qos) ? cursor.gap() + 1 : 0);
        }
        move(next);
    }

    /** Only the broker reports gaps, so a publisher's property of that name is removed. */
    private Message withGap(Message message) {
        MessageProperties own = message.properties().without(GAP_PROPERTY::equals);
        return message.with(
                cursor.gap() == 0 ? own : own.plus(GAP_PROPERTY, Long.toString(cursor.gap())));
    }

    private void move(StreamCursor next) {
        if (!next.equals(cursor)) {
            cursor = next;
            session.moved(subscription, next);
        }
    }

    private <T> void await(CompletableFuture<T> future, Consumer<T> then) {
        request = future;
        var _ = future.whenComplete((_, _) -> session.post(() -> completed(future, then)));
    }

    @SuppressWarnings("ReferenceEquality") // only the current request counts
    private <T> void completed(CompletableFuture<T> future, Consumer<T> then) {
        if (future == request) {
            request = null;
            paused = future.isCompletedExceptionally();
            try {
                if (!paused) {
                    then.accept(future.join());
                }
            } catch (RuntimeException e) {
                dropPage();
                throw e;
            }
            wake.run();
        }
    }

    /** A pause is logged once, and repeated gaps once a minute. */
    private void warn(String problem) {
        if (!problem.equals(lastProblem) || session.nowMillis() >= nextLogMillis) {
            LOG.warn(
                    "client {} reading {}: {}", session.clientId(), subscription.filter(), problem);
        } else if (!paused) {
            return;
        }
        lastProblem = problem;
        nextLogMillis = session.nowMillis() + LOG_INTERVAL_MILLIS;
    }
}
