package io.carillon.shard.state;

import io.carillon.mqtt.packet.Message;
import io.carillon.record.Queued;
import io.carillon.record.ShardRecord;
import io.carillon.session.DurableSession;
import io.carillon.session.Outbox;
import io.carillon.shard.api.PartitionLayout;
import io.carillon.shard.api.PartitionLayouts;
import io.carillon.shard.api.Publication;
import io.carillon.storage.StorageException;
import io.carillon.topic.PartitionAddress;
import io.carillon.topic.Partitions;
import java.util.List;

/**
 * A session as one partition of a work queue or sink, and its part in their growth. On the shard's
 * loop.
 */
public final class QueuePartition {
    /** For QoS 0 messages that were routed by the former layout and are still in flight. */
    private static final long GRACE_MILLIS = 2_000;

    private static final long RETRY_MILLIS = 100;
    private static final int SCAN_ENTRIES = 1_024;
    private static final long SCAN_BYTES = 1 << 20;

    private final ShardContext shard;
    private final DurableSession session;
    private final PartitionLayouts layouts;
    private final String consumer;
    private final int index;
    private final Partitions wanted;

    /** The highest partition count by which a message came here. */
    private int newestCount;

    /** The position after the last message that came by a lower count. */
    private long olderEndSeq;

    /** The count for which the grace period is over. */
    private int fencedCount;

    /** The count for which it has been drained. */
    private int drainedCount;

    /** No queued message below this position has a key that moves under {@link #fencedCount}. */
    private long scannedSeq;

    private boolean busy;

    QueuePartition(
            ShardContext shard, DurableSession session, String consumer, int index, int base) {
        this.shard = shard;
        this.session = session;
        this.layouts = shard.settings().features().layouts();
        this.consumer = consumer;
        this.index = index;
        this.wanted = Partitions.one(index, base, PartitionAddress.consumerId(consumer));
    }

    /** Any thread. */
    Partitions wanted() {
        return wanted;
    }

    public PartitionLayout layout() {
        return layouts.of(consumer, wanted.count());
    }

    public int index() {
        return index;
    }

    /**
     * The number of partitions decides who reads which part of a stream, so it is fixed from the
     * first read on.
     */
    private boolean readsStream() {
        return session.streams().values().stream().anyMatch(each -> each.scope() != null);
    }

    /** Whether the partition knows which part of a stream is its own. */
    public boolean isLayoutFinal() {
        return readsStream() || layout().target() >= layouts.wanted(consumer);
    }

    /** Whether the message belongs here. To be called right before it is queued. */
    public boolean accept(Publication publication) {
        if (!wanted.contains(publication.message().topic(), publication.addresses())) {
            return false;
        }
        int count = countOf(publication);
        if (count != newestCount) {
            olderEndSeq = session.outbox().endSeq() + (count < newestCount ? 1 : 0);
            newestCount = Math.max(newestCount, count);
        }
        return true;
    }

    private int countOf(Publication publication) {
        PartitionAddress address =
                PartitionAddress.find(publication.addresses(), wanted.consumer());
        return address == null ? wanted.count() : address.count();
    }

    /** Whether an added partition may have delivered later messages of this one's key. */
    public boolean isOvertaken(Publication publication) {
        PartitionLayout layout = layout();
        int drained =
                Math.max(drainedCount, layout.awaits(index) ? layout.settled() : layout.count());
        return countOf(publication) < drained
                && layouts.hasMoved(consumer, publication, index, drained);
    }

    /** Whether another partition may still have earlier messages of its keys. */
    public boolean isWaiting() {
        return layouts.isWaiting(consumer, wanted.count(), index);
    }

    /**
     * Called about once a second, once the session has its subscriptions.
     *
     * @param keepsOrder whether new partitions must wait for this one's backlog
     */
    public void advanceGrowth(boolean keepsOrder) {
        // No key of a stream moves between partitions.
        boolean ordered =
                keepsOrder
                        && !(readsStream()
                                && session.streams().size() == session.subscriptions().size());
        if (index == 0 && !readsStream()) {
            layouts.grow(consumer, wanted.count());
        }
        PartitionLayout layout = layout();
        if (busy || session.ended() || !layout.awaits(index)) {
            return;
        }
        if (layout.isOpening()) {
            busy = true;
            shard.routeAnnouncer()
                    .await(
                            shard.number(),
                            () -> shard.later(() -> reportOnceDurable(layout, ordered)));
        } else if (ordered && fencedCount < layout.count()) {
            fence(layout.count());
        } else if (!ordered || isDrained(layout.count())) {
            drainedCount = layout.count();
            busy = true;
            reportOnceDurable(layout, ordered);
        }
    }

    private void fence(int count) {
        scannedSeq = 0;
        busy = true;
        var _ =
                layouts.fence()
                        .whenComplete(
                                (_, failure) ->
                                        shard.schedule(
                                                GRACE_MILLIS,
                                                () -> {
                                                    busy = false;
                                                    fencedCount =
                                                            failure == null ? count : fencedCount;
                                                }));
    }

    /** A message whose key stays here delays no other partition, however long it is retried. */
    private boolean isDrained(int count) {
        Outbox outbox = session.outbox();
        long endSeq = newestCount < count ? outbox.endSeq() : olderEndSeq;
        if (outbox.size().messages() == 0 || outbox.oldestSeq() >= endSeq) {
            return true;
        }
        List<Queued> page;
        try {
            page = outbox.peek(scannedSeq, SCAN_ENTRIES, SCAN_BYTES);
            // The byte limit also counts finished messages.
            if (page.isEmpty()) {
                page = outbox.peek(scannedSeq, 1, Long.MAX_VALUE);
            }
        } catch (StorageException _) {
            // The queue's reader reports it, and the rest of the shard's tick must run.
            return false;
        }
        for (Queued entry : page) {
            Message message = entry.message();
            if (entry.seq() < endSeq
                    && (message == null || !layouts.stays(consumer, message, index, count))) {
                return false;
            }
            scannedSeq = Math.min(endSeq, entry.seq() + 1);
        }
        return scannedSeq >= endSeq
                || (page.isEmpty() && outbox.oldestSeq() + outbox.readable() >= endSeq);
    }

    /** The write conflicts with those of other leaders, so it is repeated soon. */
    private void reportOnceDurable(PartitionLayout layout, boolean ordered) {
        if (!shard.journal().takesMore()) {
            busy = false;
            return;
        }
        shard.journal().commitPiggybacked();
        // A deposed leader, which may lack messages, cannot commit this.
        shard.journal().append(new ShardRecord.Combined(List.of()));
        shard.journal()
                .whenDurable(
                        () -> {
                            layouts.report(consumer, index, layout);
                            shard.schedule(
                                    RETRY_MILLIS,
                                    () -> {
                                        busy = false;
                                        advanceGrowth(ordered);
                                    });
                        },
                        () -> busy = false);
    }
}
