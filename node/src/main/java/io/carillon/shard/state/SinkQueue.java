package io.carillon.shard.state;

import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.SinkSession;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a leader knows of a sink's queue beyond its session. On the shard's loop. */
public final class SinkQueue {
    public SinkSession session;
    public long dropped;
    public long refused;

    /**
     * From a full queue until it is no longer crowded, so that no message overtakes a refused one.
     */
    public boolean refusing;

    private final List<Receipt> held = new ArrayList<>();
    private @Nullable Runnable reader;

    SinkQueue(SinkSession session) {
        this.session = session;
    }

    /** Keeps back the answer to a stored message; true if it is the first. */
    public boolean hold(Receipt receipt) {
        held.add(receipt);
        return held.size() == 1;
    }

    /** Lets the answers go. */
    public void release() {
        held.forEach(receipt -> receipt.done(STORED));
        held.clear();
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
