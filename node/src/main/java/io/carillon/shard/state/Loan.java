package io.carillon.shard.state;

import io.carillon.budget.Debt;
import io.carillon.budget.Density;
import io.carillon.record.LoanRow;
import io.carillon.session.Outbox;
import io.carillon.session.QueueLimits;
import io.carillon.session.QueueSize;
import io.carillon.storage.Footprint;
import org.jspecify.annotations.Nullable;

/**
 * What one queue has borrowed from the disk budget: the part that exceeds its guaranteed share. A
 * large queue within its share has an empty loan, so that it is found when free space runs out. On
 * the shard's loop.
 */
public final class Loan {
    /** The key and framing of an entry that has a row to itself. */
    public static final int ENTRY_OVERHEAD_BYTES = 64;

    /**
     * A queue of up to this size is not worth cutting back, and may hold a device's only command.
     */
    public static final int SMALL_BYTES = 64 << 10;

    /** The period over which growth is averaged. */
    private static final double GROWTH_MILLIS = 30_000;

    public final long session;
    public final String clientId;

    public final Density density = new Density();

    /** The queue's own rows, without shared blocks; null until they are measured. */
    public @Nullable Footprint rows;

    private final long sinceMillis;

    private boolean isProtected;
    private boolean measured;
    private boolean borrows;
    private long bytes;
    private long shareBytes;
    private long irreducibleBytes;
    private long grownBytes;
    private double growthPerSecond;
    private long grownShareBytes;
    private double shareGrowthPerSecond;

    Loan(long session, LoanRow row) {
        this.session = session;
        this.clientId = row.clientId();
        this.sinceMillis = row.idleSinceMillis();
    }

    public long bytes() {
        return bytes;
    }

    /**
     * Returns the size on disk; 0 until it is measured, so that a new leader trims nothing on a
     * guess.
     */
    public long storedBytes() {
        return rows == null ? 0 : density.stored(bytes);
    }

    /** The counted bytes of the whole queue. */
    public long totalBytes() {
        return bytes + shareBytes;
    }

    /** Like {@link #storedBytes}, for the whole queue. */
    public long storedTotalBytes() {
        return rows == null ? 0 : density.stored(totalBytes());
    }

    /** The counted bytes that its own rows do not explain, and that may be in shared blocks. */
    public long sharedBytesMax() {
        return Math.max(0, bytes + shareBytes - (rows == null ? 0 : rows.bytes()));
    }

    /** The bytes of the queue that are within its guaranteed share. */
    public long shareBytes() {
        return shareBytes;
    }

    /** Whether its queue is never cut back; see {@link Loans#isProtected}. */
    public boolean isProtected() {
        return isProtected;
    }

    public void setProtected(boolean value) {
        isProtected = value;
    }

    public boolean isRepaid() {
        return measured && bytes == 0 && (shareBytes <= SMALL_BYTES || !borrows);
    }

    /** Records that dropping the oldest message would take the queue below its share. */
    public void markIrreducible() {
        irreducibleBytes = bytes;
    }

    /** False from {@link #markIrreducible} until the queue changes. */
    public boolean isReducible() {
        return bytes != irreducibleBytes;
    }

    /** Clears the loan, because its session has ended. */
    public void cancel() {
        measured = true;
        bytes = 0;
        shareBytes = 0;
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
        grownShareBytes += measured ? total - now - shareBytes : 0;
        measured = true;
        irreducibleBytes = now == bytes ? irreducibleBytes : 0;
        bytes = now;
        shareBytes = total - now;
        borrows = limits.overflow().borrows();
    }

    public void observe(Outbox queue) {
        QueueSize size = queue.size();
        resize(size.messages(), size.bytes(), queue.limits());
    }

    /** Records that the queue was trimmed, which must not count as negative growth. */
    public void afterCut(Outbox queue) {
        measured = false;
        observe(queue);
    }

    /** Ends a sampling period of this length. */
    public Debt sample(long millis) {
        growthPerSecond = averaged(growthPerSecond, grownBytes, millis);
        grownBytes = 0;
        return new Debt(kind(), sinceMillis, 1, bytes, Math.round(growthPerSecond), storedBytes());
    }

    /**
     * Like {@link #sample}; returns the bytes per second that it adds to the disk within its share.
     */
    public long sampleShareGrowth(long millis) {
        shareGrowthPerSecond = averaged(shareGrowthPerSecond, grownShareBytes, millis);
        grownShareBytes = 0;
        return density.stored(Math.round(shareGrowthPerSecond));
    }

    private static double averaged(double perSecond, long grown, long millis) {
        return (perSecond * GROWTH_MILLIS + grown * 1_000.0) / (GROWTH_MILLIS + millis);
    }

    /** Returns the whole queue's size on disk. */
    public Debt whole() {
        return new Debt(kind(), 0, 1, storedTotalBytes(), 0);
    }

    private Debt.Kind kind() {
        return isProtected ? Debt.Kind.PROTECTED_QUEUE : Debt.Kind.QUEUE;
    }
}
