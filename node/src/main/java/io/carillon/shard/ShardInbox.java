package io.carillon.shard;

import io.carillon.loop.Loop;
import io.carillon.loop.NamedTask;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Runs the requests to one shard on its loop, in order, and holds them while the shard loads. The
 * windows of their senders bound them, except for QoS 0: see {@link #isFull}.
 */
final class ShardInbox implements Executor {
    /** A reattach reads the disk, and the first commits wait for the end of a slice. */
    private static final int SLICE_REQUESTS = 32;

    private static final int HELD_MAX = 20_000;

    private final Loop loop;
    private final String name;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private boolean holding;
    private volatile boolean full;

    private final class Request implements NamedTask {
        private final Runnable task;

        Request(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (!holding && held.isEmpty()) {
                task.run();
                return;
            }
            held.add(task);
            full = holding && held.size() >= HELD_MAX;
            runOldest(); // one out for each one in, so that the backlog ends under any load
        }

        @Override
        public String name() {
            return name + " (" + NamedTask.nameOf(task) + ")";
        }
    }

    ShardInbox(Loop loop, int shard) {
        this.loop = loop;
        this.name = "request to shard " + shard;
    }

    /** Any thread. */
    @Override
    public void execute(Runnable task) {
        loop.execute(new Request(task));
    }

    /** True while QoS 0 messages must be dropped instead of held. Any thread. */
    boolean isFull() {
        return full;
    }

    void hold() {
        holding = true;
    }

    void release() {
        holding = false;
        full = false;
        drainLater();
    }

    private void drainLater() {
        if (!holding && !held.isEmpty()) {
            loop.execute(this::drain);
        }
    }

    private void drain() {
        try {
            for (int i = 0; i < SLICE_REQUESTS; i++) {
                runOldest();
            }
        } finally {
            drainLater();
        }
    }

    private void runOldest() {
        if (!holding && !held.isEmpty()) {
            held.remove().run();
        }
    }
}
