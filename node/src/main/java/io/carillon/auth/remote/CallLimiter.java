package io.carillon.auth.remote;

import io.carillon.loop.AnyThread;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Lets some calls run at once; further ones wait in their order. Who has waited for too long, or
 * finds too many ahead, is told so: its client has given up.
 */
@AnyThread
public final class CallLimiter {
    private static final int WAITING_MAX = 10_000;

    private record Waiting(Runnable call, Runnable late, long sinceNanos) {}

    private final int runningMax;
    private final long waitNanosMax;
    private final LongSupplier nanoTime;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int running;

    public CallLimiter(int runningMax, long waitNanosMax, LongSupplier nanoTime) {
        this.runningMax = runningMax;
        this.waitNanosMax = waitNanosMax;
        this.nanoTime = nanoTime;
    }

    /**
     * Runs a call, now or when it is its turn.
     *
     * @param call must not wait, and lead to one {@link #done}, later
     * @param late runs instead if its turn does not come in time
     */
    public void take(Runnable call, Runnable late) {
        boolean now;
        synchronized (this) {
            now = running < runningMax;
            if (now) {
                running++;
            } else if (waiting.size() < WAITING_MAX) {
                waiting.add(new Waiting(call, late, nanoTime.getAsLong()));
                return;
            }
        }
        (now ? call : late).run();
    }

    /** A call has ended. */
    public void done() {
        while (true) {
            Waiting next;
            synchronized (this) {
                next = waiting.poll();
                if (next == null) {
                    running--;
                    return;
                }
            }
            if (nanoTime.getAsLong() - next.sinceNanos < waitNanosMax) {
                next.call.run();
                return;
            }
            next.late.run();
        }
    }
}
