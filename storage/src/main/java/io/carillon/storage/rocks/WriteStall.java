package io.carillon.storage.rocks;

import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Detects that RocksDB is about to block writers. Any thread. */
final class WriteStall {
    static final int UNFLUSHED_MAX = 3;
    static final int LEVEL0_FILES_MAX = 20;

    /** Half of RocksDB's soft limit. */
    private static final long PENDING_BYTES_MAX = 32L << 30;

    private static final long CHECK_BYTES = 1 << 20;
    private static final long CHECK_NANOS = 10_000_000;

    private final long memoryBytesMax;
    private final AtomicLong uncheckedBytes = new AtomicLong();
    private volatile long checkedNanos;
    private volatile boolean stalled;

    WriteStall(long writeBufferBytes) {
        this.memoryBytesMax = writeBufferBytes + writeBufferBytes / 2;
    }

    /** Counts a write; returns true if a check is due. */
    boolean wrote(long bytes) {
        return uncheckedBytes.addAndGet(bytes) >= CHECK_BYTES;
    }

    boolean isStalled() {
        return stalled;
    }

    /** Writers pause during a stall, so its end has to be polled. */
    boolean mayHaveEnded() {
        return stalled && System.nanoTime() - checkedNanos >= CHECK_NANOS;
    }

    /** Does not touch the disk. After a background error, the next write must run and fail. */
    void check(OpenDb db, boolean shortOfSpace) throws RocksDBException {
        uncheckedBytes.set(0);
        checkedNanos = System.nanoTime();
        // A compaction of level 0 needs free space for all its files.
        stalled =
                isBehind(db, shortOfSpace ? LEVEL0_FILES_MAX / 2 : LEVEL0_FILES_MAX)
                        && db.rocks().getLongProperty("rocksdb.background-errors") == 0;
    }

    private boolean isBehind(OpenDb db, int level0FilesMax) throws RocksDBException {
        RocksDB rocks = db.rocks();
        boolean memoryFull =
                rocks.getAggregatedLongProperty(RocksFigure.MEMORY_BYTES.property())
                        >= memoryBytesMax;
        for (ColumnFamilyHandle space : db.handles()) {
            if (rocks.getLongProperty(space, "rocksdb.num-immutable-mem-table")
                            >= (memoryFull ? 1 : UNFLUSHED_MAX)
                    || Integer.parseInt(rocks.getProperty(space, "rocksdb.num-files-at-level0"))
                            >= level0FilesMax) {
                return true;
            }
        }
        return rocks.getAggregatedLongProperty(RocksFigure.PENDING_COMPACTION_BYTES.property())
                >= PENDING_BYTES_MAX;
    }
}
