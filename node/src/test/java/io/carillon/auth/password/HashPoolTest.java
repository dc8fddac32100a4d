package io.carillon.auth.password;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The order in which hashes run, and which are rejected. Each takes 40 ms of a manual clock. */
final class HashPoolTest {
    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final List<String> hashed = new ArrayList<>();
    private final List<String> rejected = new ArrayList<>();
    private final HashPool pool =
            new HashPool(
                    thread.eventLoop(), () -> TimeUnit.MILLISECONDS.toNanos(40L * hashed.size()));

    private void login(String source, String name) {
        pool.runInTurn(source, () -> hashed.add(name), () -> rejected.add(name));
    }

    @Test
    void aThousandLoginsBehindOneAddressAllGetTheirTurn() {
        for (int i = 0; i <= 1_000; i++) {
            login("nat", "device-" + i);
        }
        thread.runPendingTasks();
        assertEquals(1_000, hashed.size());
        assertEquals(List.of("device-1000"), rejected);
    }

    @Test
    void aSourceThatFillsTheQueueDelaysAnotherByOneHash() {
        for (int i = 0; i < 1_000; i++) {
            login("guesser", "guess-" + i);
        }
        login("device", "ann");
        thread.runPendingTasks();
        assertEquals(List.of("guess-0", "ann", "guess-1"), hashed.subList(0, 3));
        assertEquals(List.of("guess-999"), rejected);
    }

    @Test
    void aQueueFullOfSourcesRejectsTheNewcomerUntilItDrains() {
        for (int i = 0; i <= 1_000; i++) {
            login("address-" + i, "device-" + i);
        }
        thread.runPendingTasks();
        login("address-0", "again");
        thread.runPendingTasks();
        assertEquals(List.of("device-1000"), rejected);
        assertEquals("again", hashed.getLast());
    }

    @Test
    void operatorsDoNotWaitBehindAReconnectingFleet() {
        for (int i = 0; i < 900; i++) {
            login("address-" + i, "device-" + i);
        }
        for (String operator : List.of("ann", "bob")) {
            pool.run(() -> hashed.add(operator), () -> rejected.add(operator));
        }
        thread.runPendingTasks();

        assertEquals(List.of("ann", "device-0", "bob", "device-1"), hashed.subList(0, 4));
        assertEquals(List.of(), rejected);
    }

    @Test
    void aCallerThatMayHaveLeftUnnoticedWaitsEightSeconds() {
        for (int i = 0; i < 201; i++) {
            pool.run(() -> hashed.add("in time"), () -> rejected.add("late"));
        }
        thread.runPendingTasks();
        assertEquals(List.of("late"), rejected);
    }
}
