package io.carillon.shard.state;

import io.carillon.budget.ShardUsage.Debt;
import io.carillon.record.LoanRow;
import io.carillon.session.Outbox;
import io.carillon.session.QueueLimits;
import io.carillon.session.QueueSize;

/** The part of one queue that exceeds its guaranteed share. On the shard's loop. */
public final class Loan {
    /** The key and framing of an entry that has a row to itself. */
    public static final int ENTRY_OVERHEAD_BYTES = 64;

    /** The period over which growth is averaged. */
    private static final double GROWTH_MILLIS = 30_000;

    public final long session;
    public final String clientId;

    long idleSinceMillis;
    long savedIdleSinceMillis;

    private boolean isProtected;
    private boolean measured;
    private long bytes;
    private long irreducibleBytes;
    private long grownBytes;
    private double growthPerSecond;

    /** Grows when the client's window has admitted another message; -1 until known. */
    private long progress = -1;

    Loan(long session, LoanRow row) {
        this.session = session;
        this.clientId = row.clientId();
        this.idleSinceMillis = row.idleSinceMillis();
        this.savedIdleSinceMillis = idleSinceMillis;
    }

    public long bytes() {
        return bytes;
    }

    /** Loans are cut back in ascending order of this. */
    public long rank() {
        return isProtected ? Debt.PROTECTED : idleSinceMillis;
    }

    public boolean isRepaid() {
        return measured && bytes == 0;
    }

    /** Dropping the oldest message would take the queue below its share. */
    public void markIrreducible() {
        irreducibleBytes = bytes;
    }

    /** False from {@link #markIrreducible} until the queue changes. */
    public boolean isReducible() {
        return bytes != irreducibleBytes;
    }

    /** Its session has ended. */
    public void cancel() {
        measured = true;
        bytes = 0;
    }

    public void resize(long queueMessages, long queueBytes, QueueLimits limits) {
        double shares =
                Math.max(
                        (double) queueMessages / limits.messagesMax(),
                        (double) queueBytes / limits.bytesMax());
        long total = queueBytes + queueMessages * ENTRY_OVERHEAD_BYTES;
        long now =
                shares > 1 && limits.overflow().borrows()
                        ? Math.max(1, Math.round(total - total / shares))
                        : 0;
        grownBytes += measured ? now - bytes : 0;
        measured = true;
        irreducibleBytes = now == bytes ? irreducibleBytes : 0;
        bytes = now;
        isProtected = limits.overflow().slow();
    }

    /** Reads the size of the queue, and whether its client has consumed since the last call. */
    public void observe(Outbox queue, long nowMillis) {
        QueueSize size = queue.size();
        resize(size.messages(), size.bytes(), queue.limits());
        long now = queue.sentSeq() - size.withheld();
        if (progress >= 0 && now > progress) {
            idleSinceMillis = nowMillis;
        }
        progress = now;
    }

    /** The queue was cut back, which is neither consumption nor negative growth. */
    public void afterCut(Outbox queue) {
        measured = false;
        progress = -1;
        observe(queue, idleSinceMillis);
    }

    /** A withheld message has expired, which is not consumption. */
    void withheldExpired() {
        if (progress >= 0) {
            progress++;
        }
    }

    /** Ends a sampling period of this length. */
    public Debt sample(long millis) {
        growthPerSecond =
                (growthPerSecond * GROWTH_MILLIS + grownBytes * 1_000.0) / (GROWTH_MILLIS + millis);
        grownBytes = 0;
        return new Debt(rank(), bytes, Math.round(growthPerSecond));
    }
}
