package io.carillon.net.backpressure;

import io.carillon.loop.OnEventLoop;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Pauses reads from the publishers of one event loop while a condition lasts. It polls, so the
 * congested parts need not know who waits.
 *
 * <p>Publishers resume in order and in growing batches. Each may have a backlog in its socket, so
 * resuming a fleet at once would exceed every limit many times over.
 */
@OnEventLoop
final class PausedPublishers {
    private static final int RETRY_MILLIS = 2;

    private static final int BATCH_STEP = 8;

    private final EventLoop loop;
    private final Deque<ReadGate> paused = new ArrayDeque<>();
    private boolean polling;
    private int batch;

    PausedPublishers(EventLoop loop) {
        this.loop = loop;
    }

    /** Closes the gate for as long as the congestion lasts. */
    void pause(ReadGate gate, BooleanSupplier congested) {
        if (gate.isShutFor(ReadGate.Reason.BACK_PRESSURE)) {
            return;
        }
        gate.close(ReadGate.Reason.BACK_PRESSURE);
        paused.add(gate);
        batch = 0;
        if (!polling) {
            polling = true;
            retryLater(congested);
        }
    }

    private void retryLater(BooleanSupplier congested) {
        var _ = loop.schedule(() -> retry(congested), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void retry(BooleanSupplier congested) {
        batch = congested.getAsBoolean() ? 0 : batch + BATCH_STEP;
        try {
            for (int i = 0; i < batch && !paused.isEmpty(); i++) {
                paused.remove().open(ReadGate.Reason.BACK_PRESSURE);
            }
        } finally {
            polling = !paused.isEmpty();
            if (polling) {
                retryLater(congested);
            }
        }
    }
}
