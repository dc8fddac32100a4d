package io.carillon.logging;

import io.carillon.timing.RateLimiter;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits lines of each kind to {@value #PER_SECOND_MAX} a second, so that a thousand clients with
 * one fault don't fill a disk. Kinds are texts in the code, so there are few; past {@value
 * #KINDS_MAX} they share one budget. Any thread.
 */
final class LineBudget {
    static final int PER_SECOND_MAX = 20;
    static final int KINDS_MAX = 1_024;

    /** The answer to a line that is one too many. */
    static final long REFUSED = -1;

    private record Kind(RateLimiter rate, AtomicLong suppressed) {}

    private final ConcurrentHashMap<String, Kind> kinds = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    LineBudget(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** How many lines of this kind were left out before this one, or {@link #REFUSED}. */
    long take(@Nullable String kind) {
        String name = String.valueOf(kind);
        Kind budget =
                kinds.computeIfAbsent(
                        kinds.size() < KINDS_MAX || kinds.containsKey(name) ? name : "",
                        _ -> new Kind(new RateLimiter(PER_SECOND_MAX), new AtomicLong()));
        if (budget.rate.tryAcquire(nanos.getAsLong())) {
            return budget.suppressed.getAndSet(0);
        }
        budget.suppressed.incrementAndGet();
        return REFUSED;
    }
}
