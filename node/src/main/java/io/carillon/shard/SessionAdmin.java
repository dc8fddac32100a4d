package io.carillon.shard;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.shard.api.QueuePage;
import io.carillon.shard.api.SessionInfo;
import io.carillon.shard.api.SessionState;
import io.carillon.shard.state.Client;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The clients of all shards that this node leads, for operators. Answers come on the loops of the
 * shards; each call takes one for a moment only, so what is large is asked for in parts. A future
 * fails with {@link NotLeader}, or with {@code ShardStopped} if the shard can't be changed now.
 */
@AnyThread
public final class SessionAdmin {
    private final Shards shards;

    SessionAdmin(Shards shards) {
        this.shards = shards;
    }

    /** How many shards there are, led here or not. */
    public int shardCount() {
        return shards.count();
    }

    public int shardOf(String clientId) {
        return shards.number(clientId);
    }

    /** Completes with the shard's number if this node leads it. */
    public CompletableFuture<Integer> led(int shard) {
        return ask(shard, _ -> shard);
    }

    /**
     * The facts about a client that need no look-up.
     *
     * @param durable whether it has a durable session
     */
    public record Brief(
            String clientId, @Nullable String userName, boolean connected, boolean durable) {}

    /**
     * A durable session in whose queue something waits.
     *
     * @param bytes all that waits, messages in flight included
     */
    public record Waiting(Brief client, long bytes) {}

    /**
     * The findings in a part of a shard's sessions.
     *
     * @param last true if no part follows
     */
    public record QueuesPart(List<Waiting> queues, boolean last) {}

    /** Goes through the clients of a shard. For one thread, which waits for each part. */
    public final class Scan {
        private final int shard;
        private @Nullable Iterator<Client> left;

        private Scan(int shard) {
            this.shard = shard;
        }

        /** The next clients, at most so many; none at the end. */
        public CompletableFuture<List<Brief>> next(int max) {
            return ask(shard, here -> take(here, max));
        }

        /** The queues of the next clients in which something waits. */
        public CompletableFuture<QueuesPart> nextQueues() {
            return ask(
                    shard,
                    here -> {
                        Iterator<Client> all = all(here);
                        List<Waiting> found = new ArrayList<>();
                        here.queues(
                                all,
                                (client, queued) -> {
                                    if (queued > 0) {
                                        found.add(new Waiting(brief(client), queued));
                                    }
                                });
                        return new QueuesPart(found, !all.hasNext());
                    });
        }

        private List<Brief> take(LeaderAdmin here, int max) {
            Iterator<Client> all = all(here);
            List<Brief> next = new ArrayList<>(max);
            while (next.size() < max && all.hasNext()) {
                next.add(brief(all.next()));
            }
            return next;
        }

        private Iterator<Client> all(LeaderAdmin here) {
            Iterator<Client> all = left == null ? here.clients() : left;
            left = all;
            return all;
        }

        private static Brief brief(Client client) {
            return new Brief(
                    client.id,
                    client.principal.userName(),
                    client.isConnected(),
                    client.session != null);
        }
    }

    public Scan scan(int shard) {
        return new Scan(shard);
    }

    /**
     * What is known of clients of one shard.
     *
     * @param subscriptions which to tell
     */
    public CompletableFuture<List<SessionInfo>> describe(
            int shard, List<String> clientIds, Predicate<Subscription> subscriptions) {
        return ask(
                shard,
                here -> {
                    List<SessionInfo> known = new ArrayList<>(clientIds.size());
                    for (String clientId : clientIds) {
                        SessionInfo info = here.describe(clientId, subscriptions);
                        if (info != null) {
                            known.add(info);
                        }
                    }
                    return known;
                });
    }

    /**
     * Tells how the durable session of a client stands; null if it has none.
     *
     * @param like the message that somebody asks about
     */
    public CompletableFuture<@Nullable SessionState> state(String clientId, Message like) {
        return ask(shardOf(clientId), here -> here.state(clientId, like));
    }

    /** A part of a queue; null if the client has no durable session. */
    public CompletableFuture<@Nullable QueuePage> queue(
            String clientId, long fromSeq, int entriesMax) {
        return ask(shardOf(clientId), here -> here.queue(clientId, fromSeq, entriesMax));
    }

    /** The place behind the last message of a queue; null if there is no durable session. */
    public CompletableFuture<@Nullable Long> queueEnd(String clientId) {
        return ask(shardOf(clientId), here -> here.queueEnd(clientId));
    }

    /**
     * Drops messages of a queue that were not sent, none from a place on.
     *
     * @return how many, fewer than the most if no more are left; null if there is no durable
     *     session
     */
    public CompletableFuture<@Nullable Integer> purge(String clientId, long endSeq, int max) {
        return ask(shardOf(clientId), here -> here.purge(clientId, endSeq, max));
    }

    /** Completes once what was done on the shard up to now is durable. */
    public CompletableFuture<Boolean> durable(int shard) {
        return tell(shard, LeaderAdmin::await);
    }

    /**
     * Ends a client's connection, wherever it is, and its session, as if that had expired.
     *
     * @param cause what the client is told
     * @return how many messages that dropped, once it is durable; null if the client is not known
     */
    public CompletableFuture<@Nullable Long> delete(String clientId, String cause) {
        return tell(shardOf(clientId), (here, done) -> here.delete(clientId, cause, done));
    }

    /**
     * Gives a client's durable session to another user.
     *
     * @param cause what the client is told if it is connected
     * @return false if there is no such session
     */
    public CompletableFuture<Boolean> give(String clientId, String userName, String cause) {
        return tell(shardOf(clientId), (here, done) -> here.give(clientId, userName, cause, done));
    }

    private <T extends @Nullable Object> CompletableFuture<T> ask(
            int number, Function<LeaderAdmin, T> question) {
        return tell(number, (here, answer) -> answer.complete(question.apply(here)));
    }

    private <T extends @Nullable Object> CompletableFuture<T> tell(
            int number, BiConsumer<LeaderAdmin, CompletableFuture<T>> task) {
        return shards.shard(number)
                .call((leader, answer) -> task.accept(leader.supervision(), answer));
    }
}
