package io.carillon.auth.password;

import io.carillon.loop.AnyThread;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Threads that hash: half as many as there are processors, so that the loops have the others. */
@AnyThread
public final class HashPool implements AutoCloseable {
    private static final int WAITING_MAX = 1_000;

    /** Clients go after ten seconds if nothing is said: hashing for them would be in vain. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);

    private final ExecutorService threads;
    private final LongSupplier nanoTime;

    public HashPool(ExecutorService threads, LongSupplier nanoTime) {
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

    /** With the threads and the clock of this machine. */
    public HashPool() {
        nanoTime = System::nanoTime;
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        0,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(WAITING_MAX),
                        Thread.ofPlatform().daemon().name("password-", 0).factory());
    }

    /**
     * Has a thread do something when its turn comes.
     *
     * @param tooLate done instead if that takes too long, or if too many wait: at once, then
     */
    public void run(Runnable task, Runnable tooLate) {
        long asked = nanoTime.getAsLong();
        try {
            threads.execute(
                    () -> {
                        boolean waits = nanoTime.getAsLong() - asked < WAIT_NANOS_MAX;
                        (waits ? task : tooLate).run();
                    });
        } catch (RejectedExecutionException e) {
            tooLate.run();
        }
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Ends the threads; who waits gets no answer. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
