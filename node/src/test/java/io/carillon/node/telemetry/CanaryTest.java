package io.carillon.node.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How the canary counts probes. */
final class CanaryTest {
    private final List<Receipt> sent = new ArrayList<>();
    private long seconds;
    private final Canary canary =
            new Canary(
                    2,
                    topic -> topic.hashCode() & 1,
                    (_, receipt) -> sent.add(receipt),
                    () -> TimeUnit.SECONDS.toNanos(seconds),
                    10_000,
                    5_000);

    @Test
    void aStalledShardFailsEveryRoundWithOneProbeInFlight() {
        for (; seconds <= 30; seconds += 10) {
            canary.round(true);
            sent.removeLast().done(PublishOutcome.Stored.STORED);
        }
        assertEquals(1, sent.size());
        assertEquals(
                Map.of("0", new Canary.Results(0, 3, true), "1", new Canary.Results(4, 0, false)),
                canary.results());

        sent.removeFirst().done(PublishOutcome.Stored.STORED);
        canary.round(true);
        sent.removeFirst().done(PublishOutcome.Stored.STORED);
        assertEquals(new Canary.Results(1, 3, false), canary.results().get("0"));
    }

    @Test
    void rejectedAndLateProbesFailUntilTheNodeIsDrained() {
        canary.round(true);
        sent.removeFirst().done(PublishOutcome.Reason.UNAVAILABLE.because("no disk"));
        seconds = 6;
        sent.removeFirst().done(PublishOutcome.Stored.STORED);
        assertEquals(2, canary.shardsFailing());

        canary.round(false);
        assertEquals(0, canary.shardsFailing());
        assertEquals(List.of(), sent);
    }
}
