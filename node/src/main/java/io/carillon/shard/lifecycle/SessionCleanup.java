package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.record.Queued;
import io.carillon.record.SessionRow;
import io.carillon.record.ShardRecord.SessionSaved;
import io.carillon.session.DurableSession;
import io.carillon.session.QueueExit;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.SharedSelection;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.StateReader;
import io.carillon.shard.will.StoredSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clears what ended sessions leave behind, page by page: messages that others still refer to are
 * released, those of shared subscriptions go to other members. Until all is cleared the session's
 * row says that it is over, so that a restart goes on with it.
 */
final class SessionCleanup {
    private static final int PAGE_ENTRIES = 256;
    private static final long PAGE_BYTES = 1024 * 1024;

    private final ShardContext shard;

    SessionCleanup(ShardContext shard) {
        this.shard = shard;
    }

    /** Begins to clear a session that nobody can reach any more. */
    void clear(DurableSession session) {
        clear(session, 0, false);
    }

    private void clear(DurableSession session, long fromSeq, boolean marked) {
        long number = session.row().session();
        List<Queued> page =
                shard.queues().read(number, fromSeq, Long.MAX_VALUE, PAGE_ENTRIES, PAGE_BYTES);
        if (page.isEmpty()) {
            shard.journal().flush();
            shard.journal().append(new StateReader(shard.number(), shard.store()).removal(number));
            shard.queues().forget(number);
            return;
        }
        if (!marked) {
            SessionRow over = session.row().withoutWill().withExpirySeconds(0);
            SessionRow row = over.detached(shard.now(), session.outbox().sentSeq());
            shard.journal().append(new SessionSaved(row, false));
        }
        List<Queued> shared = new ArrayList<>();
        for (Queued queued : page) {
            if (session.outbox().mayGoToAnother(queued)) {
                shared.add(queued);
            } else {
                shard.queues()
                        .remove(
                                number,
                                queued.seq(),
                                queued.released() ? QueueExit.DELIVERED : QueueExit.SESSION_ENDED);
            }
        }
        long next = page.getLast().seq() + 1;
        redispatch(session, shared, () -> clear(session, next, true));
    }

    /** Gives messages to other members of their groups, and goes on once these have them. */
    private void redispatch(DurableSession session, List<Queued> shared, Runnable then) {
        AtomicInteger waiting = new AtomicInteger(1);
        Runnable settled =
                () -> {
                    if (waiting.decrementAndGet() == 0) {
                        shard.later(() -> goOn(session, shared, then));
                    }
                };
        if (!shared.isEmpty()) {
            shard.journal().flush(); // what was chosen before
        }
        for (Queued queued : shared) {
            Message message = queued.message();
            String filter = queued.sharedFilter();
            if (message != null && filter != null) {
                waiting.incrementAndGet();
                Publication publication =
                        new Publication(message, queued.qos(), queued.retain(), null);
                TopicFilter from = TopicFilter.of(filter);
                if (queued.qos() != QoS.EXACTLY_ONCE
                        || !redispatch(session, queued, publication, from, settled)) {
                    String clientId = session.row().clientId();
                    shard.publisher()
                            .get()
                            .redispatch(publication, from, clientId, _ -> settled.run());
                }
            }
        }
        settled.run();
    }

    /**
     * Gives a QoS 2 message to one other member, the same one if it comes to that again.
     *
     * @return false if none is known
     */
    private boolean redispatch(
            DurableSession session,
            Queued queued,
            Publication publication,
            TopicFilter filter,
            Runnable settled) {
        long number = session.row().session();
        SharedSelection selection = new StoredSelection(shard).of(number, queued.seq() + 1, filter);
        if (selection.isEmpty()) {
            return false;
        }
        // No session and no will is called so.
        PublishSequence sequence =
                new PublishSequence(~number, queued.seq() + 1, selection.isAgain());
        Runnable give =
                () ->
                        shard.publisher()
                                .get()
                                .give(publication.with(sequence), selection, _ -> settled.run());
        shard.journal().whenDurable(give);
        return true;
    }

    private void goOn(DurableSession session, List<Queued> given, Runnable then) {
        if (shard.journal().isOpen()) {
            given.forEach(
                    queued ->
                            shard.queues()
                                    .remove(
                                            session.row().session(),
                                            queued.seq(),
                                            QueueExit.MOVED));
            then.run();
        }
    }
}
