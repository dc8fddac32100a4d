package io.carillon.delivery;

import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.session.PublishOutcome;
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
    private volatile PublishOutcome outcome = STORED;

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
    public void done(PublishOutcome shareOutcome) {
        if (!shareOutcome.isSuccess()) {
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

    @Override
    public void notSent() {
        whole.notSent();
    }

    @Override
    public boolean wouldOvertake() {
        return whole.wouldOvertake();
    }

    private synchronized void fail(PublishOutcome error) {
        outcome = outcome.worst(error);
    }

    private void close() {
        if (shares.decrementAndGet() == 0) {
            whole.done(outcome);
        }
    }
}
