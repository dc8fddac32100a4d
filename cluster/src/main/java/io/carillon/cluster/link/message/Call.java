package io.carillon.cluster.link.message;

import io.carillon.loop.Loop;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A call in flight. On the links' loop, except for its result. */
public final class Call {
    private final CompletableFuture<byte[]> result = new CompletableFuture<>();
    private long id;
    private Loop.@Nullable Timer timer;
    private boolean finished;

    public CompletableFuture<byte[]> result() {
        return result;
    }

    /** Its number on the wire, once it has been sent. */
    public long id() {
        return id;
    }

    public boolean isFinished() {
        return finished;
    }

    public void numbered(long number) {
        id = number;
    }

    public void endsBy(Loop.Timer timeout) {
        timer = timeout;
    }

    /** Returns false if it had already finished. */
    public boolean finish() {
        if (finished) {
            return false;
        }
        finished = true;
        if (timer != null) {
            timer.cancel();
        }
        return true;
    }
}
