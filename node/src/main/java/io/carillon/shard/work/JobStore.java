package io.carillon.shard.work;

import io.carillon.record.Queued;
import io.carillon.record.RejectedMessage;
import io.carillon.session.Outbox;
import io.carillon.session.QueueExit;
import io.carillon.session.QueueSize;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DeadLetterQueue;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The stored side of a work queue: its session and that of its dead letters. */
final class JobStore {
    private static final int PAGE_ENTRIES = 256;
    private static final long PAGE_BYTES = 256 * 1024;

    private final ShardContext shard;
    private final DurableSubscriber queue;
    private final DurableSubscriber letters;
    private final QueueTail tail = new QueueTail();
    private long readSeq;
    private boolean closed;

    JobStore(ShardContext shard, DurableSubscriber queue, DurableSubscriber letters) {
        this.shard = shard;
        this.queue = queue;
        this.letters = letters;
    }

    /** The sessions stay, but this object must no longer change them. */
    void close() {
        closed = true;
        queue.dispatcher = null;
    }

    /** True once it is closed, or an operator has deleted one of the sessions. */
    boolean isGone() {
        return closed || queue.session().ended() || letters.session().ended();
    }

    QueueSize size() {
        return outbox(queue).size();
    }

    long deadLetters() {
        return outbox(letters).size().messages();
    }

    void queued(Queued entry) {
        tail.add(entry);
    }

    /** The next committed messages; empty if there are none. */
    List<Queued> readNext() {
        long committedSeq = outbox(queue).oldestSeq() + outbox(queue).readable();
        List<Queued> page = tail.poll(readSeq, Math.min(committedSeq, readSeq + PAGE_ENTRIES));
        if (page.isEmpty()) {
            page = outbox(queue).peek(readSeq, PAGE_ENTRIES, PAGE_BYTES);
        }
        if (page.isEmpty()) { // or its first chunks hold only messages that were read before
            page = outbox(queue).peek(readSeq, 1, Long.MAX_VALUE);
        }
        if (!page.isEmpty()) {
            readSeq = page.getLast().seq() + 1;
        }
        return page;
    }

    /** Tells the queue where it begins now. */
    void trim(@Nullable Job oldest) {
        outbox(queue).removedBelow(oldest == null ? readSeq : oldest.entry.seq());
    }

    /** False if the message was already read. */
    boolean withdrawUnread(long seq) {
        tail.dropBelow(seq + 1);
        return seq >= readSeq;
    }

    boolean isPurged(Job job) {
        return job.entry.seq() < outbox(queue).oldestSeq();
    }

    void remove(Job job, QueueExit exit) {
        if (!isPurged(job)) {
            outbox(queue).remove(job.entry, exit, effects(queue));
        }
    }

    /** False if the dead-letter queue is full. */
    boolean deadLetter(Job job) {
        return isPurged(job)
                || new DeadLetterQueue(shard, queue, letters)
                        .offer(
                                Objects.requireNonNull(job.entry.message()),
                                job.entry.qos(),
                                false,
                                job.reason,
                                RejectedMessage.Origin.WORK_QUEUE,
                                () -> remove(job, QueueExit.MOVED));
    }

    private ClientEffects effects(DurableSubscriber of) {
        return new ClientEffects(shard, of.client());
    }

    private static Outbox outbox(DurableSubscriber of) {
        return of.session().outbox();
    }
}
