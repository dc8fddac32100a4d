package io.carillon.storage.rocks;

import io.carillon.storage.StorageException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a maintenance step on a thread of its own, until it is closed or the store fails. */
final class StoreTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.storage.rocks");
    private static final long RETRY_MILLIS = 2_000;

    private final CountDownLatch closed = new CountDownLatch(1);

    private StoreTask() {}

    /** The step returns the milliseconds until its next run. */
    static StoreTask start(String name, RocksStore store, LongSupplier step) {
        StoreTask task = new StoreTask();
        // The native calls would pin a virtual thread's carrier.
        Thread.ofPlatform().daemon().name(name).start(() -> task.repeat(name, store, step));
        return task;
    }

    private void repeat(String name, RocksStore store, LongSupplier step) {
        try {
            long millis = 0;
            while (!closed.await(millis, TimeUnit.MILLISECONDS) && store.failure() == null) {
                millis = run(name, step);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private long run(String name, LongSupplier step) {
        try {
            return step.getAsLong();
        } catch (StorageException e) {
            if (closed.getCount() > 0) {
                LOG.warn("{} failed and will be retried: {}", name, e.getMessage());
            }
            return RETRY_MILLIS;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
