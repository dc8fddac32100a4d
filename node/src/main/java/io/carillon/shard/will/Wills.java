package io.carillon.shard.will;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.PublishSequence;
import io.carillon.record.SessionRow;
import io.carillon.record.ShardRecord.SessionSaved;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.api.SharedSelection;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes wills that are due; in a cluster once it is durable that their connections have ended:
 * a leader that is alone with that opinion publishes none. Each stands in a row of its own until it
 * is stored wherever it must be [MQTT-3.1.2-8] [MQTT-3.1.2-10] [MQTT3-3.1.2-8]: a crash in between
 * publishes it again, and nobody queues it twice. Without the will the row stays for a while; see
 * {@link EndedConnections}.
 */
public final class Wills {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    private static final int WAITING_MAX = 65_536;
    private static final int RETRIES_MAX = 64;

    /** A will that could not be stored everywhere. Its message is only in the store. */
    private record Waiting(SessionRow row, SharedSelection selection, boolean routed) {}

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final ShardContext shard;
    private final EndedConnections endedConnections = new EndedConnections();
    private final DueWills due = new DueWills();
    private final WillChecks checks;
    private final WillWindow window;
    private long ticks;

    public Wills(ShardContext shard) {
        this.shard = shard;
        this.checks = new WillChecks(shard);
        this.window = new WillWindow(shard.loop());
    }

    public WillWindow window() {
        return window;
    }

    /**
     * Publishes the will of a row, in a cluster once what was appended is durable, and takes it out
     * of the row after that.
     *
     * @param stored stands for this will only, and says that the connection has ended
     */
    public void publish(SessionRow stored) {
        SessionRow row = StoredWills.read(shard, stored);
        Will will = row.will();
        if (will == null) { // [MQTT3-3.1.2-12]
            due.settled(row);
            remove(row.session());
            return;
        }
        due(row);
        if (shard.clock().timersPaused()) {
            due.settled(row);
            // Restored wills stay stored for a normal start; those of the rehearsal would pile up.
            if (row.attachment() >= shard.journal().firstAttachment()) {
                forget(row);
            }
            return;
        }
        ShardRouter router = shard.publisher().get();
        if (router.obstacle(will.message().topic(), will.retain()) != null
                || will.qos() == QoS.EXACTLY_ONCE && !router.isInSync()) {
            postpone(row, SharedSelection.NONE, false);
            return;
        }
        SharedSelection selection = selection(row, will);
        if (shard.settings().isClustered()) {
            window.begin(row.session());
            prefetch(row);
            // Or another leader knows better.
            shard.journal().whenDurable(() -> route(row, will, selection));
            return;
        }
        if (selection.complete()) {
            shard.journal().flush();
        }
        route(row, will, selection);
    }

    /** The shared members and the partitions that get it, however often it is published. */
    private SharedSelection selection(SessionRow row, Will will) {
        if (!will.qos().acknowledged() || !shard.journal().isOpen()) {
            return SharedSelection.NONE;
        }
        return new StoredSelection(shard).ofWill(row.session(), will.message().topic());
    }

    private void route(SessionRow row, Will will, SharedSelection selection) {
        checks.check(
                row,
                will,
                result -> {
                    switch (result) {
                        case ALLOWED -> send(row, will, selection);
                        case DENIED -> deny(row, will);
                        case UNKNOWN -> postpone(row, selection, false);
                    }
                });
    }

    private void deny(SessionRow row, Will will) {
        LOG.info(
                "the will of client {} is not published: it may not publish to {} any more",
                row.clientId(),
                will.message().topic());
        shard.whenWritable(() -> forget(row));
        due.settled(row);
    }

    private void send(SessionRow row, Will will, SharedSelection selection) {
        shard.metrics().wills.increment();
        // [MQTT-3.1.2-14] [MQTT-3.1.2-15] [MQTT3-3.1.2-16] [MQTT3-3.1.2-17]
        shard.publisher()
                .get()
                .publish(publication(row, will, false), selection, receipt(row, selection));
        if (!shard.settings().isClustered()) {
            due.settled(row); // it is in every receiver's inbox, so nothing can overtake it
        }
    }

    private Publication publication(SessionRow row, Will will, boolean retry) {
        return new Publication(
                will.messageAt(shard.now()),
                will.qos(),
                will.retain(),
                row.clientId(),
                0,
                sequence(row, retry),
                shard.settings().needsPrincipal(will.message().topic(), will.retain())
                        ? row.principal()
                        : null,
                Publication.Source.WILL);
    }

    private Receipt receipt(SessionRow row, SharedSelection selection) {
        return shard.receipt(
                outcome -> {
                    if (outcome.needsRetry()) {
                        postpone(row, selection, true);
                    } else {
                        shard.whenWritable(() -> forget(row));
                        due.settled(row);
                        retry(1);
                    }
                });
    }

    private void postpone(SessionRow row, SharedSelection selection, boolean routed) {
        window.end(row.session());
        due.settled(row);
        if (waiting.size() < WAITING_MAX) {
            waiting.add(new Waiting(row.leavingWill(), selection, routed));
            return;
        }
        LOG.warn(
                "dropping the will of client {}: {} wills of shard {} are waiting; check for a full disk, sink or work queue",
                row.clientId(),
                WAITING_MAX,
                shard.number());
        shard.metrics().queueFull.increment();
        forget(row);
    }

    private void retry(int count) {
        ShardRouter router = shard.publisher().get();
        long bytes = 0;
        for (int left = Math.min(count, waiting.size());
                left > 0
                        && bytes < shard.settings().memoryBytesMax()
                        && shard.journal().takesMore();
                left--) {
            Waiting next = waiting.remove();
            SessionRow row = StoredWills.read(shard, next.row());
            bytes += row.willBytes();
            Will will = row.will();
            if (will == null || !next.routed()) {
                publish(row);
            } else if (router.obstacle(will.message().topic(), will.retain()) != null) {
                waiting.add(next);
            } else {
                router.retry(
                        publication(row, will, true),
                        next.selection(),
                        receipt(row, next.selection()));
            }
        }
    }

    /** Starts to read the author's account for a will that is about to be due. */
    void prefetch(SessionRow row) {
        Will will = row.will();
        if (will != null) {
            checks.check(row, will, _ -> {});
        }
    }

    /** Runs the task once the due wills of the client have an outcome. */
    public void whenSettled(String clientId, Runnable task) {
        due.whenSettled(clientId, task);
    }

    /**
     * What no other will is called, apart from the numbers of sessions: it has that of its
     * connection. One of an earlier start may have been published then; in a cluster what that
     * leader published may come last.
     */
    private PublishSequence sequence(SessionRow row, boolean retry) {
        boolean repeat =
                retry
                        || shard.settings().isClustered()
                        || row.attachment() < shard.journal().firstAttachment();
        return new PublishSequence(originOf(shard.number(), row.attachment()), 1, repeat);
    }

    /**
     * A negative number for an attachment, which fills its 63 bits: no other has it, but by luck.
     */
    public static long originOf(int shard, long attachment) {
        return PublishSequence.source(shard, attachment);
    }

    /** The connection has ended, and does not come back, whatever becomes of its will. */
    void due(SessionRow row) {
        endedConnections.add(row.caller());
        due.add(row);
    }

    /** True if the connection's will is due or out. */
    public boolean isSpent(long caller) {
        return endedConnections.has(caller);
    }

    /** A will that is not due: its client had said goodbye. */
    void drop(SessionRow row) {
        endedConnections.remove(row.caller());
        shard.journal().append(StoredSelection.willRemoved(row.session()));
        due.settled(row);
    }

    /** Takes back what is left of a will that went out. */
    public void restore(SessionRow row) {
        endedConnections.keep(row.caller(), row.session(), ticks);
    }

    /** Called about once a second. */
    public void tick() {
        ticks++;
        due.tick();
        retry(RETRIES_MAX);
        removeOld();
    }

    private void removeOld() {
        endedConnections.takeOver(ticks).forEach(this::remove);
    }

    /** The will is out. The connection's name stays, if there is one: it may be told of again. */
    private void forget(SessionRow row) {
        window.end(row.session());
        if (!EndedConnections.isNamed(row.caller())) {
            remove(row.session());
        } else if (shard.journal().isOpen()) {
            shard.journal().append(new SessionSaved(row.withoutWill(), false));
            endedConnections.keep(row.caller(), row.session(), ticks);
            removeOld();
        }
    }

    private void remove(long session) {
        if (shard.journal().isOpen()) {
            shard.journal().append(StoredSelection.willRemoved(session));
        }
    }
}
