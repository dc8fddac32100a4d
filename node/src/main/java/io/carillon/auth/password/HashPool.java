package io.carillon.auth.password;

import io.carillon.loop.AnyThread;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The threads that hash passwords. They use half of the processors, and leave the rest to the event
 * loops.
 */
@AnyThread
public final class HashPool implements AutoCloseable {
    private static final int WAITING_MAX = 1_000;

    /** Clients time out after ten seconds, so hashing for them later would be wasted. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);

    /** The source of all tasks with that limit. */
    private static final String TIMED = "";

    private record Job(Runnable task, Runnable full) {}

    private final FairQueue<Job> waiting = new FairQueue<>(WAITING_MAX, TIMED);
    private final ExecutorService threads;
    private final LongSupplier nanoTime;

    public HashPool(ExecutorService threads, LongSupplier nanoTime) {
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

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
     * Queues a task whose client may leave unnoticed. {@code tooLate} runs instead if it waits too
     * long or the queue is full. Such tasks get every second turn, because a whole round of sources
     * could exceed their time.
     */
    public void run(Runnable task, Runnable tooLate) {
        long asked = nanoTime();
        runInTurn(
                TIMED, () -> (nanoTime() - asked < WAIT_NANOS_MAX ? task : tooLate).run(), tooLate);
    }

    /**
     * Queues a task without a time limit. Sources take turns. {@code full} runs instead if the task
     * gets no place in the queue, or loses it to a source that has fewer.
     */
    void runInTurn(String source, Runnable task, Runnable full) {
        Job dropped = waiting.add(source, new Job(task, full));
        if (dropped != null) {
            dropped.full().run();
            return;
        }
        try {
            threads.execute(() -> waiting.remove().task().run());
        } catch (RejectedExecutionException e) { // the pool is closed
            waiting.remove().full().run();
        }
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Stops the threads. Queued tasks get no response. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
