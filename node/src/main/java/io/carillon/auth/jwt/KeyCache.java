package io.carillon.auth.jwt;

import io.carillon.auth.AuthException;
import io.carillon.auth.ProviderStatus;
import io.carillon.loop.AnyThread;
import java.security.Key;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of one source, refreshed in the background and when a token names an unknown key. If the
 * source fails, the previous keys are used for a day; then none are, since one may have been
 * withdrawn.
 */
@AnyThread
final class KeyCache {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.jwt");
    private static final long KEPT_NANOS_MAX = TimeUnit.DAYS.toNanos(1);

    /** Between retries, and between reads for unknown keys, which any client can cause. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The source of keys. Does not block; fails with a cause for the log. */
    @FunctionalInterface
    interface Source {
        CompletableFuture<TrustedKeys> read();
    }

    private final String name;
    private final Source source;
    private final long refreshNanos;
    private final LongSupplier nanoTime;
    private final Runnable onWithdrawal;
    private volatile TrustedKeys keys;
    private long readAt;
    private long refreshAt;
    private long quietUntil;
    private @Nullable String failure;
    private @Nullable CompletableFuture<TrustedKeys> reading;

    /**
     * Creates the cache without reading the source.
     *
     * @param name of the source, for the log
     * @param first if they were read already, else {@link TrustedKeys#NONE}
     */
    KeyCache(
            String name,
            Source source,
            TrustedKeys first,
            long refreshNanos,
            LongSupplier nanoTime,
            Runnable onWithdrawal) {
        this.name = name;
        this.source = source;
        this.refreshNanos = refreshNanos;
        this.nanoTime = nanoTime;
        this.onWithdrawal = onWithdrawal;
        this.keys = first;
        this.readAt = nanoTime.getAsLong();
        this.refreshAt = first.entries().isEmpty() ? readAt : readAt + refreshNanos;
        this.quietUntil = readAt;
    }

    /** The usable keys, possibly none. Never waits for the source. */
    synchronized TrustedKeys current() {
        return failure != null && nanoTime.getAsLong() - readAt >= KEPT_NANOS_MAX
                ? TrustedKeys.NONE
                : keys;
    }

    /** An outage withdraws nothing. */
    boolean isWithdrawn(Key key) {
        return !keys.contains(key);
    }

    synchronized ProviderStatus status() {
        return new ProviderStatus(failure, Duration.ofNanos(nanoTime.getAsLong() - readAt));
    }

    /** Starts a refresh if one is due. */
    void tick() {
        synchronized (this) {
            if (nanoTime.getAsLong() - refreshAt < 0) {
                return;
            }
        }
        var _ = reload();
    }

    /** Reads the source for an unknown key, unless that was just done. Never fails. */
    CompletableFuture<TrustedKeys> renewed() {
        return read(true);
    }

    /** Reads the source now, however recent the last attempt was. */
    CompletableFuture<TrustedKeys> reload() {
        return read(false);
    }

    private CompletableFuture<TrustedKeys> read(boolean rateLimited) {
        CompletableFuture<TrustedKeys> answer = new CompletableFuture<>();
        synchronized (this) {
            if (reading != null) {
                return reading;
            }
            if (rateLimited) {
                long now = nanoTime.getAsLong();
                if (now - quietUntil < 0) {
                    return CompletableFuture.completedFuture(current());
                }
                quietUntil = now + PAUSE_NANOS;
            }
            reading = answer;
        }
        var _ =
                source.read()
                        .whenComplete(
                                (fresh, error) -> {
                                    if (error != null) {
                                        failed(AuthException.describe(error));
                                    } else if (replace(fresh)) {
                                        onWithdrawal.run();
                                    }
                                    answer.complete(current());
                                });
        return answer;
    }

    /** Returns true if a key was withdrawn. */
    private synchronized boolean replace(TrustedKeys fresh) {
        boolean withdrawn = keys.entries().stream().anyMatch(old -> !fresh.contains(old.key()));
        keys = fresh;
        if (fresh.entries().isEmpty()) {
            failed("the key set is empty");
            return withdrawn;
        }
        if (failure != null || withdrawn) {
            LOG.info(
                    "loaded {} JWT keys from {}{}",
                    fresh.entries().size(),
                    name,
                    withdrawn ? "; a previous key was withdrawn" : "");
        }
        reading = null;
        failure = null;
        readAt = nanoTime.getAsLong();
        refreshAt = readAt + refreshNanos;
        return withdrawn;
    }

    private synchronized void failed(String cause) {
        reading = null;
        failure = "cannot load JWT keys from " + name + ": " + cause;
        quietUntil = nanoTime.getAsLong() + PAUSE_NANOS;
        refreshAt = quietUntil;
        LOG.error(
                "cannot load JWT keys from {}, {}: {}",
                name,
                current().entries().isEmpty()
                        ? "so token authentication is unavailable"
                        : "keeping the previous keys for up to a day",
                cause);
    }
}
