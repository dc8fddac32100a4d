package io.carillon.auth.source;

import io.carillon.auth.AuthException;
import io.carillon.auth.remote.AnswerCache;
import io.carillon.auth.remote.CallLimiter;
import io.carillon.config.auth.SourceConfig;
import io.carillon.loop.AnyThread;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One kind of request to a source: cached, shared while in flight, and limited in concurrency. */
@AnyThread
public final class SourceCalls<T> {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.source");

    /**
     * With the default timeouts, a login still gets its answer within {@code mqtt.connectTimeout}.
     */
    private static final long QUEUE_NANOS_MAX = TimeUnit.SECONDS.toNanos(7);

    private record Answers<T>(AnswerCache<T> cached, Map<String, CompletableFuture<T>> inFlight) {}

    public final LongAdder requests = new LongAdder();
    public final LongAdder failures = new LongAdder();
    public final LongAdder cacheHits = new LongAdder();
    public final LongAdder requestNanos = new LongAdder();

    private final String source;
    private final Executor background;
    private final CallLimiter limiter;
    private final ToIntFunction<T> weight;
    private final LongSupplier nanoTime;
    private volatile Answers<T> answers;
    private volatile @Nullable String failure;

    SourceCalls(
            SourceConfig config,
            long cacheMillis,
            ToIntFunction<T> weight,
            LongSupplier nanoTime,
            Executor background) {
        this.background = background;
        this.source = config.path();
        this.weight = weight;
        this.nanoTime = nanoTime;
        limiter = new CallLimiter(config.callsMax(), QUEUE_NANOS_MAX, nanoTime);
        answers =
                new Answers<>(
                        new AnswerCache<>(
                                TimeUnit.MILLISECONDS.toNanos(cacheMillis),
                                config.cacheEntriesMax(),
                                nanoTime),
                        new ConcurrentHashMap<>());
    }

    @Nullable T cached(String key) {
        T answer = answers.cached().find(key);
        if (answer != null) {
            cacheHits.increment();
        }
        return answer;
    }

    /** Asks the source, unless the same request is in flight. A failure is not cached. */
    CompletableFuture<T> fetch(String key, Supplier<CompletableFuture<T>> request) {
        Answers<T> current = answers;
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<T> running = current.inFlight().putIfAbsent(key, result);
        if (running != null) {
            return running;
        }
        BiConsumer<@Nullable T, @Nullable Throwable> finish =
                (answer, error) -> {
                    requests.increment();
                    report(error);
                    if (answer != null) {
                        current.cached().keep(key, answer, weight.applyAsInt(answer));
                    }
                    current.inFlight().remove(key);
                    if (error == null) {
                        result.complete(answer);
                    } else {
                        failures.increment();
                        result.completeExceptionally(
                                new AuthException(
                                        source
                                                + " is unavailable: "
                                                + AuthException.describe(error)));
                    }
                };
        limiter.take(
                () -> call(request, finish),
                () ->
                        finish.accept(
                                null,
                                new AuthException(
                                        "too many pending requests; check its latency and maxCalls")));
        return result;
    }

    private void call(
            Supplier<CompletableFuture<T>> request,
            BiConsumer<@Nullable T, @Nullable Throwable> finish) {
        long begin = nanoTime.getAsLong();
        var _ =
                request.get()
                        .whenCompleteAsync(
                                (answer, error) -> {
                                    requestNanos.add(nanoTime.getAsLong() - begin);
                                    limiter.done();
                                    finish.accept(answer, error);
                                },
                                background);
    }

    void report(@Nullable Throwable error) {
        String before = failure;
        String now = error == null ? null : AuthException.describe(error);
        failure = now;
        if (now != null && before == null) {
            LOG.warn(
                    "{} is unavailable: {}; its logins are rejected and uncached topics wait",
                    source,
                    now);
        } else if (now == null && before != null) {
            LOG.info("{} responds again", source);
        }
    }

    @Nullable String failure() {
        return failure;
    }

    public int cacheSize() {
        return answers.cached().size();
    }

    synchronized void invalidate() {
        answers = new Answers<>(answers.cached().emptyCopy(), new ConcurrentHashMap<>());
    }
}
