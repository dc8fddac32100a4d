package io.carillon.auth.jwt;

import io.carillon.auth.AuthException;
import io.carillon.loop.AnyThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys of one source. They are read again when somebody needs them and they are old, or one is
 * missing: there is no timer, and whoever asks meanwhile waits for the same answer. If the source
 * fails, the old keys serve for a day; then none do, as one of them may have been withdrawn.
 */
@AnyThread
final class KeyCache {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.jwt");
    private static final long KEPT_NANOS_MAX = TimeUnit.DAYS.toNanos(1);

    /**
     * Between two looks for missing keys, and two tries after a failure: anybody can cause them.
     */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The source of keys; fails with a cause for the log. */
    @FunctionalInterface
    interface Source {
        CompletableFuture<TrustedKeys> read();
    }

    private final String name;
    private final Source source;
    private final long refreshNanos;
    private final LongSupplier nanoTime;
    private TrustedKeys keys;
    private long readAt;
    private long quietUntil;
    private @Nullable CompletableFuture<TrustedKeys> reading;

    /**
     * Keys that are read when they are first needed, or old.
     *
     * @param name of the source, for the log
     * @param first if they were read already, else {@link TrustedKeys#NONE}
     */
    KeyCache(
            String name,
            Source source,
            TrustedKeys first,
            long refreshNanos,
            LongSupplier nanoTime) {
        this.name = name;
        this.source = source;
        this.refreshNanos = refreshNanos;
        this.nanoTime = nanoTime;
        this.keys = first;
        long now = nanoTime.getAsLong();
        this.readAt = first.entries().isEmpty() ? now - KEPT_NANOS_MAX : now;
        this.quietUntil = now;
    }

    /** The keys in force; never fails, but there may be none. */
    CompletableFuture<TrustedKeys> current() {
        synchronized (this) {
            if (nanoTime.getAsLong() - readAt < refreshNanos) {
                return CompletableFuture.completedFuture(keys);
            }
        }
        return read(false);
    }

    /** The same after a look at the source, as a key is missing; unless there was one just now. */
    CompletableFuture<TrustedKeys> renewed() {
        return read(true);
    }

    /** Reads the source now, however recent the last attempt was. */
    CompletableFuture<TrustedKeys> reload() {
        synchronized (this) {
            quietUntil = nanoTime.getAsLong();
        }
        return read(false);
    }

    private CompletableFuture<TrustedKeys> read(boolean missing) {
        CompletableFuture<TrustedKeys> answer = new CompletableFuture<>();
        synchronized (this) {
            if (reading != null) {
                return reading;
            }
            long now = nanoTime.getAsLong();
            if (now - quietUntil < 0) {
                return CompletableFuture.completedFuture(keys);
            }
            if (missing) {
                quietUntil = now + PAUSE_NANOS;
            }
            reading = answer;
        }
        source.read().whenComplete((fresh, failure) -> answer.complete(taken(fresh, failure)));
        return answer;
    }

    private synchronized TrustedKeys taken(
            @Nullable TrustedKeys fresh, @Nullable Throwable failure) {
        reading = null;
        long now = nanoTime.getAsLong();
        if (fresh != null) {
            keys = fresh;
            readAt = now;
            return fresh;
        }
        quietUntil = now + PAUSE_NANOS;
        if (now - readAt >= KEPT_NANOS_MAX) {
            keys = TrustedKeys.NONE;
        }
        LOG.error(
                "cannot load JWT keys from {}, {}: {}",
                name,
                keys.entries().isEmpty()
                        ? "so token authentication is unavailable"
                        : "keeping the previous keys for up to a day",
                failure == null ? "nothing" : AuthException.describe(failure));
        return keys;
    }
}
