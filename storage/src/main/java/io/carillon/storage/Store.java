package io.carillon.storage;

import org.jspecify.annotations.Nullable;

/**
 * One node's durable state: ordered keys and values in {@link Space}s.
 *
 * <p>A written batch is readable at once, and durable after the next {@link #sync()} that starts
 * after it. Batches become durable in the order in which they were written, so after a crash the
 * store holds a prefix of whole batches. The first failed write or sync fails the store
 * permanently: later writes throw too, so that nothing is acknowledged after a gap. Reads continue.
 *
 * <p>Thread-safe. Calls may block on the disk, and throw {@link StorageException} on errors.
 */
public interface Store extends StoreView, AutoCloseable {

    /** Returns an empty batch for use by one thread. The caller must close it. */
    Batch newBatch();

    /** Applies the batch atomically, and clears it for reuse. */
    void write(Batch batch);

    /** Makes all earlier writes durable. Blocks on the disk. */
    void sync();

    /** Returns why the store has failed permanently, or null if it has not. Never blocks. */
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

    /** Returns the approximate size on disk. */
    long diskBytes();

    /** Closes the store and all its cursors. Writes that were not synced are kept. */
    @Override
    void close();
}
