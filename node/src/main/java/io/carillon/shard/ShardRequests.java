package io.carillon.shard;

import static io.carillon.session.PublishOutcome.NotLeader.NOT_LEADER;

import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.NotLeader;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.lifecycle.DeferredSessions;
import io.carillon.shard.store.ShardStopped;
import io.carillon.storage.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes requests to a shard's leadership, and declines them while this node has none. */
final class ShardRequests {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");
    private static final long READ_ERROR_LOG_MILLIS = 60_000;
    private static final int LARGE_MESSAGE_BYTES = 1_024;

    private final ShardSite site;
    private final Shard shard;
    private final ShardInbox inbox;
    private long readErrorLoggedMillis;

    ShardRequests(ShardSite site, Shard shard) {
        this.site = site;
        this.shard = shard;
        this.inbox = shard.inbox();
    }

    /**
     * Runs a task with the leadership, on the shard's loop. Thread-safe.
     *
     * @return a future that fails with the task's exception, or with {@link NotLeader}
     */
    <T extends @Nullable Object> CompletableFuture<T> call(
            BiConsumer<Leadership, CompletableFuture<T>> task) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        postWhenLoaded(leader -> attempt(leader, task, answer), () -> decline(answer));
        return answer;
    }

    /**
     * Like {@link #call}, but the task must expect deferred sessions. The broker's own never are.
     */
    <T extends @Nullable Object> CompletableFuture<T> callWhileLoading(
            BiConsumer<Leadership, CompletableFuture<T>> task) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        post(leader -> attempt(leader, task, answer), () -> decline(answer));
        return answer;
    }

    /** Like {@link #callWhileLoading}, but fails instead of waiting for the shard to open. */
    <T extends @Nullable Object> CompletableFuture<T> callIfServing(
            BiConsumer<Leadership, CompletableFuture<T>> task) {
        return shard.isServing()
                ? callWhileLoading(task)
                : CompletableFuture.failedFuture(new NotLeader(site.number()));
    }

    private <T extends @Nullable Object> void attempt(
            Leadership leader,
            BiConsumer<Leadership, CompletableFuture<T>> task,
            CompletableFuture<T> answer) {
        leader.context()
                .journal()
                .attempt(
                        () -> task.accept(leader, answer),
                        e -> answer.completeExceptionally(forCaller(leader, e)));
    }

    private void decline(CompletableFuture<?> answer) {
        answer.completeExceptionally(new NotLeader(site.number()));
    }

    /**
     * Reports a stop as {@link NotLeader} during a transfer, so the caller tries the next leader.
     */
    private Exception forCaller(Leadership leader, RuntimeException e) {
        return e instanceof ShardStopped && leader.isLost() ? new NotLeader(site.number()) : e;
    }

    /**
     * Runs the first task on the shard's loop if this node leads, and the second otherwise.
     * Thread-safe.
     */
    void post(Consumer<Leadership> ifLeader, Runnable otherwise) {
        inbox.execute(
                () -> {
                    if (!serves(ifLeader)) {
                        otherwise.run();
                    }
                });
    }

    Loop loop() {
        return site.loop();
    }

    /** On the shard's loop, once the requests before it have run. */
    void attachNow(AttachRequest request) {
        if (!serves(leader -> leader.attach(request))) {
            ledElsewhere(request.channel());
        }
    }

    static void ledElsewhere(ClientChannel channel) {
        channel.refused(
                ReasonCode.USE_ANOTHER_SERVER,
                "this node is not the leader of the session's shard; try again later");
    }

    /** Runs a request; false if this node does not lead, or resigns because of it. */
    private boolean serves(Consumer<Leadership> request) {
        Leadership leadership = shard.leadership();
        if (leadership == null) {
            return false;
        }
        try {
            request.accept(leadership);
            return true;
        } catch (DeferredSessions.Unreadable e) {
            shard.loadFailed(e);
            return false;
        }
    }

    /**
     * Posts a request that runs once no session is deferred. Other requests may overtake it until
     * then.
     */
    void postWhenLoaded(Consumer<Leadership> ifLeader, Runnable otherwise) {
        post(
                leader ->
                        leader.deferred()
                                .whenFinished(
                                        () -> {
                                            if (leader.equals(shard.leadership())) {
                                                ifLeader.accept(leader);
                                            } else {
                                                otherwise.run();
                                            }
                                        }),
                otherwise);
    }

    /**
     * Runs the task on the shard's loop if this node leads, and fails the receipt otherwise.
     * Thread-safe.
     */
    void post(@Nullable Receipt receipt, Consumer<Leadership> ifLeader) {
        inbox.execute(request(receipt, ifLeader));
    }

    /**
     * Posts a message. Each shard stores its own copy, so a burst of large messages for many shards
     * would fill the log before backpressure reaches the publisher; they wait for the log instead.
     * A message for many deferred sessions waits while those are loaded in slices.
     */
    void post(Message message, @Nullable Receipt receipt, Consumer<Leadership> ifLeader) {
        boolean large = receipt != null && message.bytes() >= LARGE_MESSAGE_BYTES;
        inbox.execute(
                request(receipt, ifLeader),
                large || shard.isIncomplete() ? () -> mustWait(message, large) : null);
    }

    private boolean mustWait(Message message, boolean large) {
        Leadership leadership = shard.leadership();
        return leadership != null
                && (loadsSubscribers(leadership, message)
                        || (large
                                && site.log().congested()
                                && site.trie().match(message.topic()).deliveryLoops().length > 2));
    }

    private static boolean loadsSubscribers(Leadership leader, Message message) {
        try {
            return leader.deferred().loadSubscriberSlice(message.topic());
        } catch (DeferredSessions.Unreadable _) {
            return false; // the request itself fails next
        }
    }

    private Runnable request(@Nullable Receipt receipt, Consumer<Leadership> ifLeader) {
        return () -> {
            if (!serves(ifLeader) && receipt != null) {
                receipt.done(NOT_LEADER);
            }
        };
    }

    /** Null if this node does not lead the shard or cannot read it now; the caller retries. */
    @Nullable RetainedPage read(RetainedQuery query) {
        Leadership leadership = shard.leadership();
        if (leadership == null) {
            return null;
        }
        try {
            return leadership.retained().read(query);
        } catch (ShardStopped e) {
            LOG.debug("cannot read shard {}: {}", site.number(), e.getMessage());
            return null;
        } catch (StorageException e) {
            long now = leadership.context().now();
            if (Math.abs(now - readErrorLoggedMillis) >= READ_ERROR_LOG_MILLIS) {
                readErrorLoggedMillis = now;
                LOG.error(
                        "shard {}: cannot read retained messages: {}; replays keep retrying; check the disk",
                        site.number(),
                        e.getMessage());
            }
            return null;
        }
    }
}
