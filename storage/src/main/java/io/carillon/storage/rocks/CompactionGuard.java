package io.carillon.storage.rocks;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts compactions before they take the space that the log and flushes need. It watches what they
 * write, because an estimate from their input would also block those that free space.
 */
public final class CompactionGuard {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.storage.rocks");

    /** A compaction is assumed to write no faster. */
    private static final long BYTES_PER_MILLI = 1L << 20;

    private static final long INTERVAL_MILLIS_MIN = 10;
    private static final long INTERVAL_MILLIS_MAX = 1_000;
    private static final long PAUSE_MILLIS = 20_000;

    private final RocksStore store;
    private final LongSupplier freeBytes;
    private long idleFreeBytes;
    private long errors;
    private boolean paused;

    CompactionGuard(RocksStore store, LongSupplier freeBytes) {
        this.store = store;
        this.freeBytes = freeBytes;
        this.idleFreeBytes = freeBytes.getAsLong();
    }

    public static AutoCloseable start(RocksStore store) {
        CompactionGuard guard =
                new CompactionGuard(store, store.dataDir().toFile()::getUsableSpace);
        return StoreTask.start(
                "store-reserve", store, () -> guard.check(store.read(RocksFigure.COMPACTIONS) > 0));
    }

    /** Returns the milliseconds until the next check. */
    long check(boolean compacting) {
        long free = freeBytes.getAsLong();
        if (paused || !compacting) {
            idleFreeBytes = free;
        }
        // Inside the reserve already, a compaction may be the only way to free space.
        long floor = Math.min(store.reserveBytes(), idleFreeBytes / 3);
        if (paused) {
            paused = false;
            errors = store.backgroundErrors();
            store.pauseCompactions(false);
        } else if ((compacting && free <= floor) || store.backgroundErrors() > errors) {
            paused = true;
            store.pauseCompactions(true);
            LOG.warn(
                    "postponing compactions, because one has failed or would fill the disk of {}; check its free space",
                    store.dataDir());
            // An abort can come too late.
            if (store.backgroundErrors() > errors && store.canFlush(freeBytes.getAsLong())) {
                store.unblockCompactions();
            }
            return PAUSE_MILLIS;
        }
        return Math.clamp(
                (free - floor) / BYTES_PER_MILLI, INTERVAL_MILLIS_MIN, INTERVAL_MILLIS_MAX);
    }
}
