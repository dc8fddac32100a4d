package io.carillon.shard.state;

import io.carillon.shard.api.SinkSession;
import org.jspecify.annotations.Nullable;

/** What a leader knows of a sink's queue beyond its session. On the shard's loop. */
public final class SinkQueue {
    public SinkSession session;
    public long dropped;
    public long refused;

    private @Nullable Runnable reader;

    SinkQueue(SinkSession session) {
        this.session = session;
    }

    /** Has the task run once, when there may be more to read; in place of an earlier one. */
    public void whenWoken(Runnable task) {
        reader = task;
    }

    public void wake() {
        Runnable waiting = reader;
        reader = null;
        if (waiting != null) {
            waiting.run();
        }
    }
}
