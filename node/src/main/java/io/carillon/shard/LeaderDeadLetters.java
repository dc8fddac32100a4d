package io.carillon.shard;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.record.Queued;
import io.carillon.record.RejectedMessage;
import io.carillon.session.Outbox;
import io.carillon.session.QueueExit;
import io.carillon.session.QueueSize;
import io.carillon.shard.DeadLetterQueues.Move;
import io.carillon.shard.DeadLetterQueues.Progress;
import io.carillon.shard.api.DeadLetterCount;
import io.carillon.shard.api.DeadLetterSession;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.lifecycle.Sessions;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link DeadLetterQueues} on the loop of a shard that this node leads.
 *
 * <p>Both halves of a move must be in one log record. Reading a queue can close the open record, so
 * a move loads its destination, then removes (which may read first), then appends (which never
 * does).
 */
final class LeaderDeadLetters {
    private static final long PAGE_BYTES = 256 * 1024;

    private final ShardContext shard;
    private final Sessions sessions;

    LeaderDeadLetters(ShardContext shard, Sessions sessions) {
        this.shard = shard;
        this.sessions = sessions;
    }

    DeadLetterCount size(SinkSession queue) {
        Client letters = find(queue);
        if (letters == null) {
            return new DeadLetterCount(0, 0);
        }
        QueueSize size = outbox(letters).size();
        return new DeadLetterCount(size.messages(), size.bytes());
    }

    long endSeq(SinkSession queue) {
        Client letters = find(queue);
        return letters == null ? 0 : outbox(letters).endSeq();
    }

    List<Queued> read(SinkSession queue, long fromSeq, long toSeq, int max) {
        Client letters = find(queue);
        if (letters == null) {
            return List.of();
        }
        return shard.queues()
                .readSome(
                        number(letters),
                        fromSeq,
                        toSeq,
                        Math.min(max, DeadLetterQueues.PAGE_MAX),
                        PAGE_BYTES);
    }

    List<Move> add(SinkSession queue, List<Move> moves) {
        shard.journal().requireRoom();
        Client source = LeaderSinks.client(shard, queue);
        ClientEffects effects = new ClientEffects(shard, source);
        Client letters =
                moves.stream().anyMatch(move -> move.letter() != null) ? open(queue) : null;
        List<Move> moved = new ArrayList<>();
        for (Move move : moves) {
            Queued queued = move.queued();
            // The target has those before it, which are at most one batch.
            outbox(source)
                    .removeUnsent(queued.seq(), Integer.MAX_VALUE, QueueExit.DELIVERED, effects);
            if (queued.seq() < outbox(source).oldestSeq()) {
                continue;
            }
            QueueExit exit = move.letter() == null ? QueueExit.REJECTED : QueueExit.MOVED;
            Runnable remove = () -> outbox(source).passedOn(List.of(queued), exit, effects);
            Message letter = move.letter();
            if (letters == null || letter == null) {
                remove.run();
            } else {
                move(queued, letter, letters, remove);
            }
            moved.add(move);
        }
        LeaderSinks.drained(source);
        return moved;
    }

    Progress replay(SinkSession queue, long fromSeq, long toSeq) {
        shard.journal().requireRoom();
        Client sink = LeaderSinks.client(shard, queue);
        Client letters = find(queue);
        List<Queued> page = read(queue, fromSeq, toSeq, DeadLetterQueues.PAGE_MAX);
        if (letters == null || page.isEmpty()) {
            return new Progress(0, toSeq, false);
        }
        ClientEffects effects = new ClientEffects(shard, letters);
        int count = 0;
        for (Queued entry : page) {
            Message message = RejectedMessage.decode(entry).message();
            if (outbox(sink).isCrowded() || outbox(sink).isFullFor(message.bytes())) {
                return new Progress(count, entry.seq(), true);
            }
            long seq =
                    move(
                            entry,
                            message,
                            sink,
                            () -> outbox(letters).remove(entry, QueueExit.MOVED, effects));
            SinkQueue reader = Objects.requireNonNull(sink.sink());
            shard.journal()
                    .whenDurable(
                            () -> {
                                outbox(sink).committed(seq);
                                reader.wake();
                            });
            count++;
        }
        return new Progress(count, page.getLast().seq() + 1, false);
    }

    Progress purge(SinkSession queue, long fromSeq, long toSeq) {
        shard.journal().requireRoom();
        Client letters = find(queue);
        List<Queued> page = read(queue, fromSeq, toSeq, DeadLetterQueues.PAGE_MAX);
        if (letters == null || page.isEmpty()) {
            return new Progress(0, toSeq, false);
        }
        ClientEffects effects = new ClientEffects(shard, letters);
        page.forEach(entry -> outbox(letters).remove(entry, QueueExit.PURGED, effects));
        return new Progress(page.size(), page.getLast().seq() + 1, false);
    }

    <T> void whenDurable(T value, CompletableFuture<T> result) {
        LeaderSinks.whenDurable(shard, value, result);
    }

    /** Returns the message's position in the destination, which must have capacity for it. */
    private long move(Queued entry, Message message, Client destination, Runnable remove) {
        long seq = outbox(destination).endSeq();
        shard.queues().begin(message, false, false);
        remove.run();
        Queued added =
                outbox(destination)
                        .offer(
                                message,
                                entry.qos(),
                                entry.retain(),
                                Publish.NO_IDENTIFIERS,
                                null,
                                new ClientEffects(shard, destination));
        shard.queues().add(number(destination), Objects.requireNonNull(added));
        return seq;
    }

    private Client open(SinkSession queue) {
        Client known = find(queue);
        return known != null
                ? known
                : sessions.openInternal(clientId(queue), DeadLetterSession.OWNER);
    }

    /** Null until the queue has had a dead letter. */
    private @Nullable Client find(SinkSession queue) {
        return shard.clients().get(clientId(queue));
    }

    private String clientId(SinkSession queue) {
        return DeadLetterSession.clientId(
                queue.clientId(), id -> Shards.number(id, shard.shardCount()));
    }

    private static Outbox outbox(Client client) {
        return client.requireSubscriber().session().outbox();
    }

    private static long number(Client client) {
        return client.requireSubscriber().session().row().session();
    }
}
