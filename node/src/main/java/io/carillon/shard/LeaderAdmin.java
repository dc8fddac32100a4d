package io.carillon.shard;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.Queued;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.session.Outbox;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.QueuePage;
import io.carillon.shard.api.SessionInfo;
import io.carillon.shard.api.SessionState;
import io.carillon.shard.lifecycle.Attachments;
import io.carillon.shard.queue.QueueWriter;
import io.carillon.shard.queue.SendScheduler;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.shard.store.Journal;
import io.carillon.shard.store.ShardStopped;
import io.carillon.shard.will.StoredWills;
import io.carillon.storage.StorageException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shows the clients of a shard to operators, and does what they want with them, while this node
 * leads it. Each call takes the shard's loop for a moment.
 */
final class LeaderAdmin {
    private static final int SUBSCRIPTIONS_MAX = 1_000;
    private static final long PAGE_BYTES = 256 * 1024;

    /** Queues that are looked at before others have their turn, and those of them that are read. */
    private static final int LOOKS_MAX = 1_000;

    private static final int READS_MAX = 50;

    private final ShardContext shard;
    private final Attachments attachments;
    private final SendScheduler scheduler;
    private final QueueWriter queueing;

    LeaderAdmin(
            ShardContext shard,
            Attachments attachments,
            SendScheduler scheduler,
            QueueWriter queueing) {
        this.shard = shard;
        this.attachments = attachments;
        this.scheduler = scheduler;
        this.queueing = queueing;
    }

    /** All clients; may be gone through in parts while they come and go. */
    Iterator<Client> clients() {
        return shard.clients().values().iterator();
    }

    /**
     * Tells how many bytes wait for the next clients with a durable session, as many as may be
     * looked at in one go.
     */
    void queues(Iterator<Client> clients, ObjLongConsumer<Client> found) {
        int reads = 0;
        for (int i = 0; i < LOOKS_MAX && reads < READS_MAX && clients.hasNext(); i++) {
            Client client = clients.next();
            DurableSession session = client.session;
            if (session != null) {
                Outbox queue = session.outbox();
                reads += queue.isLoaded() ? 0 : 1;
                long number = session.row().session();
                found.accept(client, shard.queues().glance(number, queue::size).bytes());
            }
        }
    }

    /** Null if nothing is known of the client. */
    @Nullable SessionInfo describe(String clientId, Predicate<Subscription> subscriptions) {
        Client client = shard.clients().get(clientId);
        if (client == null) {
            return null;
        }
        DurableSession session = client.session;
        SessionRow row = withWill(client.row());
        if (session == null) {
            return new SessionInfo(
                    shard.number(), clientId, row, client.isConnected(), null, List.of(), 0);
        }
        return new SessionInfo(
                shard.number(),
                clientId,
                row,
                client.isConnected(),
                session.outbox().size(),
                session.subscriptions().values().stream()
                        .filter(subscriptions)
                        .limit(SUBSCRIPTIONS_MAX)
                        .toList(),
                session.subscriptions().size());
    }

    private @Nullable SessionRow withWill(@Nullable SessionRow row) {
        try {
            return row == null ? null : StoredWills.read(shard, row);
        } catch (ShardStopped | StorageException _) {
            return row; // all else can be told
        }
    }

    /** How a session stands for such a message; null if the client has no durable one. */
    @Nullable SessionState state(String clientId, Message like) {
        Client client = shard.clients().get(clientId);
        DurableSession session = client == null ? null : client.session;
        if (client == null || session == null) {
            return null;
        }
        Outbox outbox = session.outbox();
        ClientChannel channel = client.listening();
        SinkQueue sink = client.sink();
        return new SessionState(
                client.requireSubscriber(),
                List.copyOf(session.subscriptions().values()),
                shard.settings().queue(clientId),
                outbox.size(),
                outbox.isFullFor(like.bytes()),
                outbox.isWindowFull(),
                channel != null && channel.congested(),
                queueing.obstacle(),
                shard.settings().qos0WhileOffline(),
                client.decisions(),
                sink == null ? null : sink.session);
    }

    /** Null if the client has no durable session. */
    @Nullable QueuePage queue(String clientId, long fromSeq, int entriesMax) {
        DurableSession session = sessionOf(clientId);
        if (session == null) {
            return null;
        }
        long number = session.row().session();
        List<Queued> entries =
                shard.queues().read(number, fromSeq, Long.MAX_VALUE, entriesMax, PAGE_BYTES);
        return new QueuePage(entries, session.outbox().sentSeq(), session.outbox().endSeq());
    }

    /** The place behind the last message that waits; null if there is no durable session. */
    @Nullable Long queueEnd(String clientId) {
        DurableSession session = sessionOf(clientId);
        return session == null ? null : session.outbox().endSeq();
    }

    /**
     * Drops messages that wait and were not sent, none from a place on.
     *
     * @return how many; null if there is no durable session (any more)
     */
    @Nullable Integer purge(String clientId, long endSeq, int max) {
        Client client = shard.clients().get(clientId);
        if (client == null || client.session == null) {
            return null;
        }
        shard.journal().requireRoom();
        ClientEffects effects = new ClientEffects(shard, client);
        int dropped = client.session.outbox().purge(endSeq, max, effects);
        scheduler.wake(client);
        return dropped;
    }

    /** Completes once what was done up to now is durable. */
    void await(CompletableFuture<Boolean> done) {
        whenDurable(true, done);
    }

    /**
     * Ends a client's connection, wherever it is, and its session.
     *
     * @param done told how many messages that dropped, once it is durable; null if the client is
     *     not known
     */
    void delete(String clientId, String cause, CompletableFuture<@Nullable Long> done) {
        Client client = shard.clients().get(clientId);
        if (client == null) {
            done.complete(null);
            return;
        }
        shard.journal().requireRoom();
        DurableSession session = client.session;
        long messages = session == null ? 0 : session.outbox().size().messages();
        attachments.end(client, cause);
        whenDurable(messages, done);
    }

    /**
     * Gives a client's session to another user, and ends its connection.
     *
     * @param done told whether there is a durable session, once its new owner is durable
     */
    void give(String clientId, String userName, String cause, CompletableFuture<Boolean> done) {
        Client client = shard.clients().get(clientId);
        if (client == null || client.session == null || client.sink() != null) {
            done.complete(false);
            return;
        }
        shard.journal().requireRoom();
        attachments.give(client, userName, cause);
        // One that was to end with its connection has ended.
        whenDurable(client.session != null, done);
    }

    private @Nullable DurableSession sessionOf(String clientId) {
        Client client = shard.clients().get(clientId);
        return client == null ? null : client.session;
    }

    private <T extends @Nullable Object> void whenDurable(T answer, CompletableFuture<T> done) {
        Journal journal = shard.journal();
        journal.whenDurable(
                () -> done.complete(answer),
                () -> done.completeExceptionally(new ShardStopped(journal.refusal())));
    }
}
