package io.carillon.net.listen.channel;

import io.carillon.loop.AnyThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Lets one log line of a kind through in a minute: whoever causes it may do so all the time. */
@AnyThread
public final class ThrottledLog {
    private static final long EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLong quietUntil = new AtomicLong(System.nanoTime());

    /** True if the line may be written now; the next one is due in a minute. */
    public boolean isDue() {
        long now = System.nanoTime();
        long until = quietUntil.get();
        return now - until >= 0 && quietUntil.compareAndSet(until, now + EVERY_NANOS);
    }
}
