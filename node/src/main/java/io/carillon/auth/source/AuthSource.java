package io.carillon.auth.source;

import io.carillon.auth.AccessDecision;
import io.carillon.auth.Identity;
import io.carillon.auth.Operation;
import io.carillon.auth.ProviderStatus;
import io.carillon.auth.SourceRules;
import io.carillon.config.auth.SourceConfig;
import io.carillon.loop.AnyThread;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A configured service or database behind its caches. */
@AnyThread
public final class AuthSource {
    private final SourceConfig config;
    private final SourceBackend backend;
    private final List<String> aclFields;
    private final boolean authorizes;
    private final SourceCalls<LoginAnswer> logins;
    private final SourceCalls<SourceRules> topics;
    private final AtomicBoolean probing = new AtomicBoolean();

    /** Mosquitto asks about each delivery. Here, a subscription needs both kinds of access. */
    private record SubscribeAndRead(SourceRules subscribe, SourceRules read)
            implements SourceRules {
        @Override
        public @Nullable AccessDecision decide(Identity client, Operation operation) {
            AccessDecision first = subscribe.decide(client, operation);
            return first != null && first.allowed() ? read.decide(client, operation) : first;
        }

        @Override
        public int weight() {
            return subscribe.weight() + read.weight();
        }
    }

    public AuthSource(
            SourceConfig config,
            SourceBackend backend,
            LongSupplier nanoTime,
            Executor background) {
        this.config = config;
        this.backend = backend;
        authorizes = config.authorizes();
        aclFields = config.backend().aclFields().orElse(List.of());
        logins =
                new SourceCalls<>(
                        config,
                        config.loginCacheMillis(),
                        LoginAnswer::weight,
                        nanoTime,
                        background);
        topics =
                new SourceCalls<>(
                        config, config.aclCacheMillis(), SourceRules::weight, nanoTime, background);
    }

    public SourceConfig config() {
        return config;
    }

    boolean authorizes() {
        return authorizes;
    }

    public SourceBackend backend() {
        return backend;
    }

    public SourceCalls<LoginAnswer> logins() {
        return logins;
    }

    public SourceCalls<SourceRules> topics() {
        return topics;
    }

    @Nullable SourceRules cachedRules(RequestValues values) {
        return topics.cached(values.cacheKey(aclFields));
    }

    CompletableFuture<SourceRules> rules(RequestValues values) {
        String key = values.cacheKey(aclFields);
        SourceRules known = topics.cached(key);
        return known == null
                ? topics.fetch(key, () -> uncachedRules(values))
                : CompletableFuture.completedFuture(known);
    }

    public CompletableFuture<SourceRules> uncachedRules(RequestValues values) {
        CompletableFuture<SourceRules> first = backend.authorize(values);
        if (!(values.operation() instanceof Operation.Subscribe) || !aclFields.contains("acc")) {
            return first;
        }
        RequestValues reading =
                new RequestValues(values.login(), values.attributes(), values.operation(), true);
        return first.thenCompose(
                subscribe ->
                        backend.authorize(reading)
                                .thenApply(read -> new SubscribeAndRead(subscribe, read)));
    }

    /** Finds a wrong query or a recovery before a client does. */
    void probe() {
        if (probing.compareAndSet(false, true)) {
            backend.probe()
                    .ifPresent(
                            result -> {
                                var _ =
                                        result.whenComplete(
                                                (_, error) -> {
                                                    if (config.authenticates()) {
                                                        logins.report(error);
                                                    }
                                                    if (config.authorizes()) {
                                                        topics.report(error);
                                                    }
                                                    probing.set(false);
                                                });
                            });
        }
    }

    public ProviderStatus status() {
        String failure = logins.failure();
        return new ProviderStatus(failure == null ? topics.failure() : failure, null);
    }
}
