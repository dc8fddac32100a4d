package io.carillon.check.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepResultTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int VICTIM = 2;
    private static final Event.FleetSettled RECOVERED = new Event.FleetSettled(0, 9, 0, 0, 0, 0);

    @Test
    void aKillPassesAtItsLimitsAndFailsBeyondThem() {
        StepResult result = new StepResult(StepLimits.KILL, VICTIM, 0);
        result.impact().recordWait(0, 5 * SECOND);
        result.accept(new Event.LeaderElected(1, 4, 0, 2));
        result.accept(new Event.LeaderElected(2, 4, 1, 3));
        result.accept(new Event.DeviceWill(2, "of-victim", VICTIM, 1));
        result.accept(new Event.DeviceWill(2, "of-earlier-step", 0, -1));
        assertEquals(List.of(), result.violations(RECOVERED));

        result.impact().recordDisconnect("closed");
        result.impact().recordWait(0, 6 * SECOND);
        result.accept(new Event.ElectionsWon(3, 0, 3));
        result.accept(new Event.DeviceWill(3, "of-survivor", 0, 3));
        assertEquals(
                List.of(
                        "2 acknowledged messages were not received",
                        "clients of surviving nodes were disconnected",
                        "a PUBACK took over 5000 ms",
                        "a shard had more than 2 leaders in turn",
                        "false wills were published"),
                result.violations(new Event.FleetSettled(0, 9, 0, 2, 0, 0)));
    }

    @Test
    void theFailedNodesSessionsAreTimedFromTheirFirstAttemptElsewhere() {
        StepResult result = new StepResult(StepLimits.KILL, VICTIM, 0);
        result.accept(new Event.DeviceReconnecting(0, "a", VICTIM));
        result.accept(new Event.DeviceReconnecting(0, "b", 0));
        result.accept(new Event.DeviceReconnecting(SECOND, "a", 1));
        result.accept(new Event.DeviceReconnecting(SECOND, "b", 1));
        result.accept(new Event.DeviceServed(6 * SECOND, "a"));
        assertEquals(List.of(), result.violations(RECOVERED));
        result.accept(new Event.DeviceServed(6 * SECOND, "b"));
        assertEquals(
                List.of("a session took over 5000 ms to resume"), result.violations(RECOVERED));
    }

    @Test
    void thePercentileOfASlowNodeStartsAfterTheGracePeriod() {
        StepResult result = new StepResult(StepLimits.SLOW, VICTIM, 0);
        result.impact().recordWait(14 * SECOND, 17 * SECOND);
        assertEquals(
                List.of("p99 is over 250 ms"),
                result.violations(RECOVERED),
                "nothing was sent since");
        result.impact().recordWait(15 * SECOND, 15 * SECOND + 1);
        assertEquals(List.of(), result.violations(RECOVERED));
        result.impact().recordWait(16 * SECOND, 17 * SECOND);
        assertEquals(List.of("p99 is over 250 ms"), result.violations(RECOVERED));
    }

    @Test
    void afterAllNodesWereKilledOnlyRecoveryCounts() {
        StepResult result = new StepResult(StepLimits.KILL_ALL, VICTIM, 0);
        result.impact().recordDisconnect("closed");
        result.accept(new Event.DeviceWill(1, "device", 0, 1));
        assertEquals(
                List.of("3 clients did not reconnect"),
                result.violations(new Event.FleetSettled(0, 9, 0, 0, 3, 0)));
    }
}
