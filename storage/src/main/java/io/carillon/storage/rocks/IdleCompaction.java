package io.carillon.storage.rocks;

import io.carillon.storage.Space;
import io.carillon.storage.StorageException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the disk space of deleted ranges while the store is idle. RocksDB compacts only as more is
 * written. This rewrites the whole space, so it suits a bounded one such as a log.
 */
public final class IdleCompaction implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.storage.rocks");
    private static final long INTERVAL_SECONDS = 10;
    private static final long IDLE_CHANGES_MAX = 1_000;
    private static final long TABLE_BYTES_MIN = 32L << 20;

    private final RocksStore store;
    private final Space space;
    private final long tableBytesMin;
    private final AtomicBoolean running = new AtomicBoolean();
    private long sequenceBefore;
    private @Nullable ScheduledFuture<?> checks;

    IdleCompaction(RocksStore store, Space space, long tableBytesMin) {
        this.store = store;
        this.space = space;
        this.tableBytesMin = tableBytesMin;
    }

    public static IdleCompaction start(
            RocksStore store, Space space, ScheduledExecutorService timer) {
        IdleCompaction compaction = new IdleCompaction(store, space, TABLE_BYTES_MIN);
        compaction.checks =
                timer.scheduleWithFixedDelay(
                        compaction::checkInBackground,
                        INTERVAL_SECONDS,
                        INTERVAL_SECONDS,
                        TimeUnit.SECONDS);
        return compaction;
    }

    private void checkInBackground() {
        if (store.failure() == null && running.compareAndSet(false, true)) {
            // The native call would pin a virtual thread's carrier.
            Thread.ofPlatform().daemon().name("store-compaction").start(this::check);
        }
    }

    void check() {
        try {
            long changes = store.sequenceNumber() - sequenceBefore;
            sequenceBefore += changes;
            if (changes < IDLE_CHANGES_MAX) {
                store.reclaim(space, tableBytesMin);
            }
        } catch (StorageException e) {
            LOG.warn("cannot reclaim disk space: {}", e.getMessage());
        } finally {
            running.set(false);
        }
    }

    @Override
    public void close() {
        if (checks != null) {
            checks.cancel(false);
        }
    }
}
