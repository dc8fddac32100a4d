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

    @Override
    public boolean failsFast() {
        return whole.failsFast();
    }

    private synchronized void fail(ReasonCode error) {
        if (!outcome.isError() || severity(error) >= severity(outcome)) {
            outcome = error;
        }
    }

    /**
     * MQTT 3.x acknowledges a message that a full queue dropped, and after a full sink only sinks
     * get the retransmission. Neither may hide that a shard failed to store the message.
     */
    private static int severity(ReasonCode error) {
        if (error == ReasonCode.QUOTA_EXCEEDED) {
            return 0;
        }
        return error == SINK_FULL ? 1 : 2;
    }

    private void close() {
        if (shares.decrementAndGet() == 0) {
            whole.done(outcome);
        }
    }
}
