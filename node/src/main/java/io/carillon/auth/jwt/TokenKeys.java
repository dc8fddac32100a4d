package io.carillon.auth.jwt;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import io.carillon.auth.AuthException;
import io.carillon.auth.remote.RemoteService;
import io.carillon.config.auth.JwtConfig;
import io.carillon.config.auth.JwtConfig.PublicKeys;
import io.carillon.loop.AnyThread;
import io.carillon.watch.Reloadable;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The keys by which tokens are verified: public ones, and a secret. The algorithm of a token
 * decides which of the two are looked at, so that a public key never serves as a secret. Source:
 * RFC 8725, 2.1.
 */
@AnyThread
final class TokenKeys implements Reloadable, AutoCloseable {
    /** Some servers know one of the two only, as Kubernetes does. Source: RFC 7517, 8.5. */
    private static final String KEY_SETS = "application/jwk-set+json, application/json";

    private static final long FILE_REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Executor BLOCKING = Thread::startVirtualThread;

    private final @Nullable KeyCache publicKeys;
    private final @Nullable KeyCache secret;
    private final @Nullable RemoteService service;

    private TokenKeys(
            @Nullable KeyCache publicKeys,
            @Nullable KeyCache secret,
            @Nullable RemoteService service) {
        this.publicKeys = publicKeys;
        this.secret = secret;
        this.service = service;
    }

    /** Reads files, and blocks on them; what has a URL is read soon. */
    static TokenKeys open(JwtConfig config) throws AuthException {
        KeyCache secret =
                config.secret().isPresent()
                        ? ofFile(
                                config.secret().get(),
                                file -> KeyReader.secret(file, secretBytesMin(config)))
                        : null;
        return switch (config.keys().orElse(null)) {
            case null -> new TokenKeys(null, secret, null);
            case PublicKeys.File(Path file) ->
                    new TokenKeys(ofFile(file, KeyReader::publicKeys), secret, null);
            case PublicKeys.Url url -> {
                RemoteService service = new RemoteService(url.service());
                yield new TokenKeys(ofUrl(service, url.refreshMillis()), secret, service);
            }
        };
    }

    /** As many as the longest hash in use has. Source: RFC 7518, 3.2. */
    static int secretBytesMin(JwtConfig config) {
        return config.algorithms().stream()
                .filter(each -> each.startsWith("HS"))
                .mapToInt(each -> Integer.parseInt(each.substring(2)) / Byte.SIZE)
                .max()
                .orElse(0);
    }

    @FunctionalInterface
    private interface Reading<T> {
        TrustedKeys of(T source) throws AuthException;
    }

    private static KeyCache ofFile(Path file, Reading<Path> reading) throws AuthException {
        return new KeyCache(
                file.toString(),
                () -> CompletableFuture.supplyAsync(() -> read(reading, file), BLOCKING),
                reading.of(file),
                FILE_REFRESH_NANOS,
                System::nanoTime);
    }

    private static KeyCache ofUrl(RemoteService service, long refreshMillis) {
        String name = service.toString();
        KeyCache cache =
                new KeyCache(
                        name,
                        () ->
                                service.get(KEY_SETS)
                                        .thenApply(
                                                json ->
                                                        read(
                                                                text ->
                                                                        KeyReader.keySet(
                                                                                text, name),
                                                                json)),
                        TrustedKeys.NONE,
                        TimeUnit.MILLISECONDS.toNanos(refreshMillis),
                        System::nanoTime);
        // Now, so that the log tells at start if there is something wrong.
        var _ = cache.current();
        return cache;
    }

    private static <T> TrustedKeys read(Reading<T> reading, T source) {
        try {
            return reading.of(source);
        } catch (AuthException e) {
            throw new CompletionException(e);
        }
    }

    /**
     * The keys among which a token's must be: looked for anew if it is not there. Empty if their
     * source failed.
     */
    CompletableFuture<TrustedKeys> of(JWSHeader header) {
        KeyCache cache =
                JWSAlgorithm.Family.HMAC_SHA.contains(header.getAlgorithm()) ? secret : publicKeys;
        if (cache == null) {
            return CompletableFuture.completedFuture(TrustedKeys.NONE);
        }
        return cache.current()
                .thenCompose(
                        keys ->
                                keys.matching(header).isEmpty()
                                        ? cache.renewed()
                                        : CompletableFuture.completedFuture(keys));
    }

    @Override
    public void reload() {
        if (secret != null) {
            secret.reload().join();
        }
        if (publicKeys != null) {
            publicKeys.reload().join();
        }
    }

    @Override
    public void close() {
        if (service != null) {
            service.close();
        }
    }
}
