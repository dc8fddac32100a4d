package io.carillon.auth.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two calls at a time, and a wait of at most 100 ns. */
final class CallLimiterTest {
    private final List<String> ran = new ArrayList<>();
    private long now;
    private final CallLimiter turns = new CallLimiter(2, 100, () -> now);

    private void take(String name) {
        turns.take(() -> ran.add(name), () -> ran.add(name + " late"));
    }

    @Test
    void othersWaitInTheirOrder() {
        for (String name : List.of("a", "b", "c", "d")) {
            take(name);
        }
        assertEquals(List.of("a", "b"), ran);
        turns.done();
        assertEquals(List.of("a", "b", "c"), ran);
        turns.done();
        turns.done();
        turns.done();
        take("e");
        assertEquals(List.of("a", "b", "c", "d", "e"), ran);
    }

    /** So that a service that was silent for a while does not work for clients that have gone. */
    @Test
    void whoWaitsTooLongIsToldInsteadOfAskedAbout() {
        take("a");
        take("b");
        take("c");
        now = 60;
        take("d");
        now = 110;
        turns.done();
        assertEquals(List.of("a", "b", "c late", "d"), ran);
    }
}
