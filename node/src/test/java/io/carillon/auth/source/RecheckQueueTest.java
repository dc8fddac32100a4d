package io.carillon.auth.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.auth.remote.CallLimiter;
import io.carillon.config.ConfigException;
import io.carillon.config.Configs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each recheck sends one login to a source that answers when the test says so. */
final class RecheckQueueTest {
    private final List<CallLimiter.Permit> inFlight = new ArrayList<>();
    private final List<String> started = new ArrayList<>();
    private long nanos;
    private CallLimiter logins;
    private RecheckQueue queue;

    @BeforeEach
    void create() throws ConfigException {
        DecisionClock clock = new DecisionClock(() -> nanos);
        AuthSource source =
                new AuthSource(
                        Configs.read("", "authSources.a.http.login.url=https://a.invalid")
                                .auth()
                                .sources()
                                .getFirst(),
                        null,
                        1,
                        clock,
                        Runnable::run);
        logins = source.logins().limiter;
        queue = new RecheckQueue(List.of(source), clock);
    }

    private void add(String name, boolean afterInvalidation) {
        queue.add(
                new RecheckQueue.Recheck() {
                    @Override
                    public void post(Runnable task) {
                        task.run();
                    }

                    @Override
                    public CompletableFuture<?> start() {
                        CompletableFuture<Boolean> done = new CompletableFuture<>();
                        started.add(name);
                        logins.submit(
                                permit ->
                                        inFlight.add(
                                                failure -> {
                                                    permit.release(failure);
                                                    done.complete(true);
                                                }),
                                () -> {});
                        return done;
                    }
                },
                afterInvalidation);
    }

    private void answerAll() {
        while (!inFlight.isEmpty()) {
            inFlight.removeFirst().release(null);
        }
    }

    @Test
    void rechecksLeaveHalfOfTheLimitToLogins() {
        List.of("a", "b", "c", "d").forEach(name -> add(name, false));
        assertEquals(List.of("a", "b"), started);
        answerAll();
        assertEquals(List.of("a", "b", "c", "d"), started);
    }

    @Test
    void onlyInvalidationsProceedDuringAStorm() {
        for (int i = 0; i < 10; i++) {
            logins.submit(inFlight::add, () -> {});
        }
        nanos += TimeUnit.SECONDS.toNanos(1);
        logins.dispatch();
        add("periodic", false);
        add("invalidated", true);
        answerAll();
        assertEquals(List.of("invalidated"), started);
        nanos += TimeUnit.SECONDS.toNanos(7);
        queue.dispatch();
        assertEquals(List.of("invalidated", "periodic"), started);
    }
}
