package io.carillon.auth.stored;

import io.carillon.loop.AnyThread;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a slow task in the background. Requests during a run cause one further run. */
@AnyThread
public final class CoalescedTask {
    private final Runnable task;
    private final Executor background;
    private final AtomicBoolean queued = new AtomicBoolean();

    public CoalescedTask(Executor background, Runnable task) {
        this.background = background;
        this.task = task;
    }

    public void request() {
        if (queued.compareAndSet(false, true)) {
            background.execute(this::run);
        }
    }

    private synchronized void run() {
        queued.set(false);
        task.run();
    }
}
