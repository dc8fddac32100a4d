package io.carillon.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which consumers count as stuck. */
final class AcknowledgementWaitTest {
    private static final long SECOND = 1_000_000_000;

    private final AcknowledgementWait wait = new AcknowledgementWait();

    @Test
    void oneThatPingsButDoesNotAcknowledgeIsStuckAfterThirtySeconds() {
        wait.sent(0);
        wait.heard();
        assertEquals(0, wait.stalledSeconds(29 * SECOND));
        assertEquals(30, wait.stalledSeconds(30 * SECOND));
        wait.acknowledged(31 * SECOND);
        wait.heard();
        assertEquals(0, wait.stalledSeconds(900 * SECOND));
    }

    @Test
    void aSilentOneIsStuckOnlyWithABacklog() {
        IntStream.range(0, 9).forEach(_ -> wait.sent(0));
        assertEquals(0, wait.stalledSeconds(60 * SECOND));
        wait.sent(60 * SECOND);
        assertEquals(60, wait.stalledSeconds(60 * SECOND));
    }

    @Test
    void aSlowOneIsNotStuck() {
        IntStream.range(0, 64).forEach(_ -> wait.sent(0));
        for (long now = 20 * SECOND; now < 600 * SECOND; now += 20 * SECOND) {
            assertEquals(0, wait.stalledSeconds(now));
            wait.acknowledged(now);
        }
    }
}
