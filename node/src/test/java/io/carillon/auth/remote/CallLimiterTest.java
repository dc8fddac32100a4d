package io.carillon.auth.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reconnect storms in virtual time. A service keeps working on requests that have timed out. */
final class CallLimiterTest {
    private static final long TIMEOUT = 3_000;

    private record Event(long time, long order, Runnable task) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private final PriorityQueue<Long> workersFreeAt = new PriorityQueue<>();
    private final List<CallLimiter> nodes = new ArrayList<>();
    private final Random random = new Random(1);
    private long now;
    private long order;
    private long workMillis;
    private long patience = 10_000;
    private long lastLogin;
    private boolean sheds;
    private int hangingPercent;
    private int calls;
    private int loggedIn;

    private void in(long millis, Runnable task) {
        events.add(new Event(now + millis, order++, task));
    }

    private void connect() {
        long begin = now;
        Runnable retry = () -> in(random.nextLong(1_000, 5_000), this::connect);
        nodes.get(random.nextInt(nodes.size()))
                .submit(
                        permit ->
                                serve(
                                        failure -> {
                                            permit.release(failure);
                                            if (failure == null && now - begin <= patience) {
                                                loggedIn++;
                                                lastLogin = now;
                                            } else {
                                                retry.run();
                                            }
                                        }),
                        retry);
    }

    private void serve(CallLimiter.Permit result) {
        calls++;
        if (sheds && workersFreeAt.element() > now) {
            in(2, () -> result.release(CallFailure.BUSY));
            return;
        }
        long end =
                Math.max(now, workersFreeAt.remove())
                        + Math.round(workMillis * random.nextDouble(0.8, 1.2));
        workersFreeAt.add(end);
        boolean late = end - now > TIMEOUT || random.nextInt(100) < hangingPercent;
        in(late ? TIMEOUT : end - now, () -> result.release(late ? CallFailure.TIMEOUT : null));
    }

    private void storm(int nodeCount, int workers, long millis, int seconds) {
        workMillis = millis;
        workersFreeAt.addAll(Collections.nCopies(workers, 0L));
        for (int i = 0; i < nodeCount; i++) {
            nodes.add(CallLimiter.forLogins(256, TIMEOUT, () -> now * 1_000_000));
        }
        long devices = seconds * 1_000L * workers / millis;
        for (long i = 0; i < devices; i++) {
            in(random.nextLong(2_000), this::connect);
        }
        runUntil(seconds * 3_000L);
        String result =
                "%d of %d devices after %d ms and %d calls"
                        .formatted(loggedIn, devices, lastLogin, calls);
        assertTrue(
                loggedIn == devices && lastLogin * 0.8 <= seconds * 1_000 && calls <= 1.2 * devices,
                result);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 200, 60",
        "3, 1, 200, 60",
        "3, 1, 200, 900",
        "7, 1, 200, 120",
        "3, 1, 500, 120",
        "1, 10, 200, 60",
        "3, 10, 200, 400",
        "1, 100, 200, 30",
        "3, 10, 20, 30",
        "1, 1, 1000, 200",
        "1, 4, 1000, 120",
        "3, 8, 1000, 120",
        "3, 1, 200, 30",
        "1, 16, 2000, 200",
        "1, 16, 1200, 120",
        "1, 64, 1200, 120",
        "1, 64, 2000, 200"
    })
    void aFleetReturnsAtTheRateOfTheService(int nodeCount, int workers, long millis, int seconds) {
        storm(nodeCount, workers, millis, seconds);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 20"})
    void aServiceThatShedsLoadIsNotFlooded(int nodeCount, int workers) {
        sheds = true;
        storm(nodeCount, workers, 250, 60);
    }

    @ParameterizedTest
    @CsvSource({"500", "1000", "1500", "2000"})
    void aBurstAtASlowButParallelServiceNeedsNoRetry(long millis) {
        workMillis = millis;
        workersFreeAt.addAll(Collections.nCopies(100, 0L));
        CallLimiter limiter = CallLimiter.forLogins(256, TIMEOUT, () -> now * 1_000_000);
        for (int i = 0; i < 100; i++) {
            limiter.submit(this::serve, () -> {});
        }
        for (int second = 1; second < 10; second++) {
            in(second * 1_000L, limiter::dispatch);
        }
        runUntil(10_000);
        assertEquals(100, calls);
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void hangingLoginsDelayNoOther(int earlierLogins) {
        CallLimiter limiter = CallLimiter.forLogins(256, TIMEOUT, () -> now * 1_000_000);
        List<Long> waits = new ArrayList<>();
        in(100, () -> IntStream.range(0, 20).forEach(_ -> hangRepeatedly(limiter)));
        for (int second = 1 - earlierLogins; second < 30; second++) {
            long begin = second * 1_000L;
            in(
                    begin,
                    () ->
                            limiter.submit(
                                    permit -> {
                                        waits.add(now - begin);
                                        in(20, () -> permit.release(null));
                                    },
                                    () -> {}));
        }
        runUntil(40_000);
        assertEquals(Collections.nCopies(29 + earlierLogins, 0L), waits);
    }

    @Test
    void anOutageDoesNotThrottleALaterBurst() {
        CallLimiter limiter = CallLimiter.forLogins(256, TIMEOUT, () -> now * 1_000_000);
        for (int i = 0; i < 20; i++) {
            limiter.submit(
                    permit -> in(TIMEOUT, () -> permit.release(CallFailure.TIMEOUT)), () -> {});
        }
        in(30_000, () -> limiter.submit(permit -> in(20, () -> permit.release(null)), () -> {}));
        runUntil(40_000);
        for (int i = 0; i < 20; i++) {
            limiter.submit(_ -> calls++, () -> {});
        }
        assertEquals(20, calls);
    }

    @Test
    void clientsThatGiveUpEarlyStillLogIn() {
        patience = 4_000;
        storm(1, 2, 250, 120);
    }

    @Test
    void singleHangingRequestsDoNotSlowTheOthers() {
        hangingPercent = 2;
        storm(1, 10, 200, 90);
    }

    @Test
    void callsBeyondTheMaximumWaitInOrderAndThenExpire() {
        CallLimiter limiter = CallLimiter.forLogins(2, TIMEOUT, () -> now * 1_000_000);
        List<String> ran = new ArrayList<>();
        List<CallLimiter.Permit> permits = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d")) {
            limiter.submit(
                    permit -> {
                        ran.add(name);
                        permits.add(permit);
                    },
                    () -> ran.add(name + " late"));
        }
        assertEquals(List.of("a", "b"), ran);
        permits.getFirst().release(null);
        now = 7_000;
        limiter.dispatch();
        assertEquals(List.of("a", "b", "c", "d late"), ran);
    }

    @Test
    void clientsWhoseRequestsAlwaysHangDoNotOccupyEverySlot() {
        CallLimiter limiter = CallLimiter.forLogins(256, TIMEOUT, () -> now * 1_000_000);
        for (int i = 0; i < 8; i++) {
            hangRepeatedly(limiter);
        }
        for (int second = 0; second < 120; second++) {
            in(
                    second * 1_000L,
                    () ->
                            limiter.submit(
                                    permit ->
                                            in(
                                                    20,
                                                    () -> {
                                                        loggedIn++;
                                                        permit.release(null);
                                                    }),
                                    () -> {}));
        }
        runUntil(130_000);
        assertTrue(loggedIn >= 115, loggedIn + " of 120");
    }

    private void hangRepeatedly(CallLimiter limiter) {
        Runnable retry = () -> in(random.nextLong(1_000), () -> hangRepeatedly(limiter));
        limiter.submit(
                permit ->
                        in(
                                TIMEOUT,
                                () -> {
                                    permit.release(CallFailure.TIMEOUT);
                                    retry.run();
                                }),
                retry);
    }

    private void runUntil(long end) {
        while (!events.isEmpty() && now < end) {
            Event next = events.remove();
            now = next.time();
            next.task().run();
        }
    }
}
