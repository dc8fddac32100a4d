package io.carillon.delivery;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.Receipt;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the answers that a publisher's acknowledgement still waits for: one share for each shard
 * that must store the message. The worst outcome of all shares is what the publisher is told. Any
 * thread.
 */
public final class PublishReceipt implements Receipt {
    private final Receipt whole;
    private final AtomicInteger shares = new AtomicInteger(1);
    private volatile ReasonCode outcome = ReasonCode.SUCCESS;

    public PublishReceipt(Receipt whole) {
        this.whole = whole;
    }

    /** Opens a share; {@link #done} must be called for it once. */
    public Receipt share() {
        shares.incrementAndGet();
        return this;
    }

    /** All shares are open. */
    public void seal() {
        close();
    }

    @Override
    public void done(ReasonCode shareOutcome) {
        if (shareOutcome.isError()) {
            fail(shareOutcome);
        }
        close();
    }

    @Override
    public boolean isCurrent() {
        return whole.isCurrent();
    }

    /** A full queue is the mildest error: MQTT 3.x acknowledges such a message. */
    private synchronized void fail(ReasonCode error) {
        if (error != ReasonCode.QUOTA_EXCEEDED || !outcome.isError()) {
            outcome = error;
        }
    }

    private void close() {
        if (shares.decrementAndGet() == 0) {
            whole.done(outcome);
        }
    }
}
