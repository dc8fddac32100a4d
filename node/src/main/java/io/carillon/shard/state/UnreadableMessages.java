package io.carillon.shard.state;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.record.Queued;
import io.carillon.session.DropListener;
import io.carillon.session.Outbox;
import io.carillon.session.QueueExit;
import io.carillon.session.WithheldMessages;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the messages of one queue that its client may not read, and removes them. */
public final class UnreadableMessages {
    private static final int PAGE_ENTRIES = 256;
    private static final long PAGE_BYTES = 256 * 1024;
    private static final int ROOM_PAGES_MAX = 256;
    private static final long SWEEP_PAUSE_MILLIS = 2_000;

    private final ShardContext shard;
    private final DurableSubscriber queue;
    private final Outbox outbox;
    private final long session;

    /** No message below this position can be dropped to make room. */
    private long roomSeq;

    // The newest withheld messages, which cannot be removed while their record is open.
    private long newestSeq = -1;
    private int newest;

    private boolean swept;
    private long nextSweepMillis;

    /** The progress of a pass over the queue. It outlives the objects of an evicted session. */
    public record Sweep(long session, long startMillis, long nextSeq, boolean skipped) {}

    UnreadableMessages(ShardContext shard, DurableSubscriber queue) {
        this.shard = shard;
        this.queue = queue;
        this.outbox = queue.session().outbox();
        this.session = queue.session().row().session();
    }

    /** The queue's next message is withheld. */
    void added() {
        newest = newestSeq < readableEnd() ? 1 : newest + 1;
        newestSeq = outbox.endSeq();
        swept &= !queue.session().hasSharedSubscription();
    }

    /** Drops withheld messages for a readable one; true if that may be appended. */
    boolean makeRoom(int bytes) {
        if (bytes > outbox.limits().bytesMax()) {
            return false;
        }
        dropWhile(() -> outbox.isFullFor(bytes));
        return !outbox.isFullFor(bytes) || (newestSeq >= readableEnd() && newest-- > 0);
    }

    /**
     * Drops unreadable messages that no connection has returned yet, oldest first. Returned ones
     * are dropped before these, and reading past them would close the open record.
     */
    public void dropWhile(BooleanSupplier needed) {
        if (shard.queues().withheld(session) != null || (swept && !queue.access().hasChanged())) {
            return;
        }
        for (int pages = 0; pages < ROOM_PAGES_MAX && needed.getAsBoolean(); pages++) {
            List<Queued> page = read(Math.max(roomSeq, outbox.sentSeq()), readableEnd());
            if (page.isEmpty()) {
                return;
            }
            for (int i = 0; i < page.size() && needed.getAsBoolean(); i++) {
                Queued entry = page.get(i);
                roomSeq = entry.seq() + 1;
                if (isDenied(entry) && isRemovable(entry)) {
                    drop(entry);
                }
            }
        }
    }

    public boolean isSweepDue() {
        long now = shard.clock().earliestMillis();
        return now >= nextSweepMillis && (!swept || queue.access().hasTimedOut(now));
    }

    /**
     * Drops the forfeited messages of one page, and offers withheld ones to their shared group.
     *
     * @param before null for the first page
     * @param reassign moves an entry to another member with the given removal, if one may read it
     * @return null after the last page
     */
    public @Nullable Sweep sweep(@Nullable Sweep before, BiPredicate<Queued, Runnable> reassign) {
        long now = shard.clock().earliestMillis();
        Sweep sweep =
                before == null || before.session != session
                        ? new Sweep(session, now, 0, false)
                        : before;
        long endSeq = outbox.endSeq();
        List<Queued> page = read(sweep.nextSeq, endSeq);
        boolean skipped = sweep.skipped;
        for (Queued entry : page) {
            boolean forfeited = queue.access().isForfeited(entry);
            boolean movable =
                    entry.sharedFilter() != null
                            && !queue.access().isUnverified(entry)
                            && (forfeited || isDenied(entry));
            if (movable
                    && isRemovable(entry)
                    && reassign.test(
                            entry, () -> outbox.remove(entry, QueueExit.MOVED, effects()))) {
                continue;
            }
            // Without all routes, this node may not know the member that can read it.
            if (forfeited
                    && isRemovable(entry)
                    && (!movable || shard.publisher().get().isInSync())) {
                drop(entry);
            } else {
                skipped |= forfeited || movable;
            }
        }
        if (!page.isEmpty() && page.getLast().seq() + 1 < endSeq) {
            return new Sweep(session, sweep.startMillis, page.getLast().seq() + 1, skipped);
        }
        swept = !skipped;
        nextSweepMillis =
                now + SWEEP_PAUSE_MILLIS + outbox.size().messages() + (outbox.size().bytes() >> 12);
        if (swept) {
            queue.access().swept(sweep.startMillis);
        }
        return null;
    }

    private boolean isDenied(Queued entry) {
        Message message = entry.message();
        return message != null
                && (!queue.access().mayRead(message.topic()) || queue.access().isUnverified(entry));
    }

    /**
     * Returns false for a message that is in flight, or that the client may already have at QoS 2.
     */
    private boolean isRemovable(Queued entry) {
        boolean idle =
                outbox.sender() == null
                        && !queue.session().row().live()
                        && entry.qos() != QoS.EXACTLY_ONCE;
        WithheldMessages withheld = shard.queues().withheld(session);
        return withheld != null && withheld.contains(entry.seq())
                ? idle || withheld.packetId(entry.seq()) == 0
                : (idle || entry.seq() >= outbox.sentSeq())
                        && shard.queues().expiries().mayRemove(session, entry.seq());
    }

    private void drop(Queued entry) {

        ClientEffects effects = effects();
        effects.dropped(entry, DropListener.Cause.NOT_ALLOWED);
        outbox.remove(entry, QueueExit.NOT_AUTHORIZED, effects);
    }

    private ClientEffects effects() {
        return new ClientEffects(shard, queue.client());
    }

    private List<Queued> read(long fromSeq, long toSeq) {
        return fromSeq < toSeq
                ? shard.queues().readSome(session, fromSeq, toSeq, PAGE_ENTRIES, PAGE_BYTES)
                : List.of();
    }

    private long readableEnd() {
        long committed = outbox.readable();
        return Math.min(
                outbox.endSeq(),
                shard.queues()
                        .readableEnd(session, committed == 0 ? 0 : outbox.oldestSeq() + committed));
    }
}
