package io.carillon.auth.jwt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.nimbusds.jose.jwk.OctetSequenceKey;
import io.carillon.auth.AuthException;
import io.carillon.auth.ProviderStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when keys are read again. Time stands still unless the test lets it pass. */
final class KeyCacheTest {
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final List<CompletableFuture<TrustedKeys>> reads = new ArrayList<>();
    private long now = Long.MAX_VALUE - 5; // it may overflow
    private TrustedKeys first;
    private TrustedKeys second;
    private KeyCache cache;
    private int withdrawals;

    @BeforeEach
    void make() throws AuthException {
        first = keys(1);
        second = keys(2);
        cache =
                new KeyCache(
                        "test",
                        this::read,
                        TrustedKeys.NONE,
                        REFRESH_NANOS,
                        () -> now,
                        () -> withdrawals++);
    }

    private static TrustedKeys keys(int each) throws AuthException {
        byte[] secret = new byte[32];
        secret[0] = (byte) each;
        return TrustedKeys.of(List.of(new OctetSequenceKey.Builder(secret).build()), "test");
    }

    private CompletableFuture<TrustedKeys> read() {
        CompletableFuture<TrustedKeys> read = new CompletableFuture<>();
        reads.add(read);
        return read;
    }

    private void holdsFirst() {
        cache.tick();
        reads.getLast().complete(first);
        assertSame(first, cache.current());
        assertEquals(1, reads.size());
    }

    @Test
    void allWaitForOneRead() {
        var one = cache.reload();
        var two = cache.renewed();
        assertEquals(1, reads.size());
        assertFalse(one.isDone());
        reads.getFirst().complete(first);
        assertSame(first, one.join());
        assertSame(first, two.join());
    }

    @Test
    void aBackgroundRefreshDelaysNoLoginAndReportsWithdrawals() {
        holdsFirst();
        cache.tick();
        assertEquals(1, reads.size());
        now += REFRESH_NANOS;
        cache.tick();
        assertSame(first, cache.current());
        reads.get(1).complete(second);
        assertSame(second, cache.current());
        assertEquals(1, withdrawals);
    }

    @Test
    void anEmptyKeySetWithdrawsAllKeys() throws AuthException {
        holdsFirst();
        var reload = cache.reload();
        reads.getLast().complete(KeyReader.published("{\"keys\":[]}", "test"));
        assertSame(TrustedKeys.NONE, reload.join());
        assertEquals(1, withdrawals);
    }

    @Test
    void aMissingKeyIsLookedForAtOnceButNotAgainAndAgain() {
        holdsFirst();
        var renewed = cache.renewed();
        reads.get(1).complete(second);
        assertSame(second, renewed.join());
        assertSame(second, cache.renewed().join());
        assertEquals(2, reads.size());
        now += KeyCache.PAUSE_NANOS;
        assertFalse(cache.renewed().isDone());
    }

    @Test
    void oldOnesServeForADayIfTheSourceFails() {
        holdsFirst();
        now += REFRESH_NANOS;
        assertSame(first, failing());
        assertSame(first, cache.renewed().join()); // no second try just now
        assertEquals(2, reads.size());
        now += TimeUnit.DAYS.toNanos(1);
        assertSame(TrustedKeys.NONE, failing());
        now += KeyCache.PAUSE_NANOS;
        assertFalse(cache.isWithdrawn(first.entries().getFirst().key()));
        cache.tick();
        reads.getLast().complete(second);
        assertSame(second, cache.current());
        assertEquals(new ProviderStatus(null, Duration.ZERO), cache.status());
    }

    private TrustedKeys failing() {
        cache.tick();
        reads.getLast().completeExceptionally(new IOException("not there"));
        return cache.current();
    }
}
