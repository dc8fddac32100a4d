package io.carillon.loop;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the longest recent task of one loop, and logs tasks that stall it. */
public final class TaskTimes {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.loop");
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Longer than the usual scrape interval, so that no peak is missed. */
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Window(long startNanos, long longest, long longestBefore) {
        Window at(long nowNanos) {
            long age = nowNanos - startNanos;
            if (age < WINDOW_NANOS) {
                return this;
            }
            return new Window(
                    nowNanos - age % WINDOW_NANOS, 0, age < 2 * WINDOW_NANOS ? longest : 0);
        }
    }

    private final String loop;
    private final LongSupplier nanoTime;
    private volatile Window window;

    public TaskTimes(String loop, LongSupplier nanoTime) {
        this.loop = loop;
        this.nanoTime = nanoTime;
        this.window = new Window(nanoTime.getAsLong(), 0, 0);
    }

    /** Records a task that has just finished, and returns the current time. On the loop. */
    public long finished(Object task, long startNanos) {
        long now = nanoTime.getAsLong();
        long took = now - startNanos;
        Window current = window.at(now);
        if (took > current.longest()) {
            window = new Window(current.startNanos(), took, current.longestBefore());
        }
        if (took > SLOW_NANOS) {
            LOG.warn(
                    "slow task on loop {}: {} took {} ms; if this repeats, check CPU limits,"
                            + " garbage collection and disk latency",
                    loop,
                    NamedTask.nameOf(task),
                    TimeUnit.NANOSECONDS.toMillis(took));
        }
        return now;
    }

    /** The longest task of the last one to two minutes. Any thread. */
    public long longestNanos() {
        Window current = window.at(nanoTime.getAsLong());
        return Math.max(current.longest(), current.longestBefore());
    }
}
