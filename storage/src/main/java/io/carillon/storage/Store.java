package io.carillon.storage;

import org.jspecify.annotations.Nullable;

/**
 * One node's durable state: ordered keys and values in {@link Space}s.
 *
 * <p>A written batch is readable at once and durable after the next {@link #sync()} that begins
 * after it. Batches become durable in the order of their writing: after a crash the store holds a
 * prefix of them, whole batches only. The first write or sync that fails makes the store fail for
 * good: every later write throws too, so that nothing is acknowledged on top of a hole, while reads
 * go on.
 *
 * <p>Any thread may call; calls may block on the disk. Errors are {@link StorageException}.
 */
public interface Store extends StoreView, AutoCloseable {

    /** An empty batch, to be filled and written by one thread. To be closed. */
    Batch newBatch();

    /** Applies the batch at once and whole, and leaves it empty for new use. */
    void write(Batch batch);

    /** Makes durable all that was written before the call. Blocks for the disk. */
    void sync();

    /** Why the store has failed for good, or null while it is well. Never blocks. */
    @Nullable String failure();

    /** The first corruption that was found, or null. Other rows stay usable. Never blocks. */
    default @Nullable String corruption() {
        return null;
    }

    /** The free disk space that it takes to flush what was written, or to reopen the store. */
    default long reserveBytes() {
        return 0;
    }

    /** What the next flush will write. */
    default long unflushedBytes() {
        return 0;
    }

    /**
     * True while flushes or compactions are so far behind that writes would soon block. A writer
     * that must stay responsive takes no new work meanwhile.
     */
    default boolean isStalled() {
        return false;
    }

    /** True while the disk has little free space: logs should be short, and cursors short-lived. */
    default boolean isShortOfSpace() {
        return false;
    }

    /** Bytes on disk, roughly. */
    long diskBytes();

    /** Closes the store and all cursors over it. What was written and not synced stays written. */
    @Override
    void close();
}
