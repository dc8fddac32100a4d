package io.carillon.check.judge;

import io.carillon.check.history.Event;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs the longest wait for an acknowledgement at the healthy nodes during each single-node fault.
 * Faults must not overlap.
 */
public final class AcknowledgementWaits implements Consumer<Event> {
    private final Consumer<String> log;
    private final ClientWaits waits = new ClientWaits(this::isFaulty, this::waited);
    private int faulty = -1;
    private long longestNanos;

    public AcknowledgementWaits(Consumer<String> log) {
        this.log = log;
    }

    @Override
    public synchronized void accept(Event event) {
        waits.observe(event);
        if (event instanceof Event.FaultConfined confined) {
            faulty = confined.node();
            longestNanos = 0;
        } else if (event instanceof Event.FaultEnded ended && faulty >= 0) {
            log.accept(
                    "fault %d: the longest wait for an acknowledgement at a healthy node was %d ms"
                            .formatted(ended.fault(), TimeUnit.NANOSECONDS.toMillis(longestNanos)));
            faulty = -1;
        }
    }

    private boolean isFaulty(int node) {
        return node == faulty;
    }

    private void waited(ClientWaits.Wait wait) {
        if (!isFaulty(wait.node()) && wait.response().equals(ClientWaits.ACKNOWLEDGEMENT)) {
            longestNanos = Math.max(longestNanos, wait.toNanos() - wait.fromNanos());
        }
    }
}
