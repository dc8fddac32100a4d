package io.carillon.auth.stored;

import io.carillon.loop.AnyThread;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a slow task on a virtual thread. Requests during a run cause one further run. */
@AnyThread
public final class CoalescedTask {
    private final Runnable task;
    private final AtomicBoolean queued = new AtomicBoolean();

    public CoalescedTask(Runnable task) {
        this.task = task;
    }

    public void request() {
        if (queued.compareAndSet(false, true)) {
            Thread.startVirtualThread(this::run);
        }
    }

    private synchronized void run() {
        queued.set(false);
        task.run();
    }
}
