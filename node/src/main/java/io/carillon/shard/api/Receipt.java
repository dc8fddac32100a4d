package io.carillon.shard.api;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.session.Inbound;
import java.util.function.Consumer;

/**
 * Told once when a publication is stored everywhere it must be, or why it is not. Called on any
 * thread; must return quickly and must not throw.
 */
@FunctionalInterface
public interface Receipt {
    /**
     * The outcome if a sink's queue is full. Unlike {@code QUOTA_EXCEEDED} it is never answered as
     * a success, also not in MQTT 3.x.
     */
    ReasonCode SINK_FULL = Inbound.SINK_FULL;

    /**
     * The outcome.
     *
     * @param outcome success, no matching subscribers, or the error that the publisher is told
     */
    void done(ReasonCode outcome);

    /**
     * False once nobody is there to be told, as the connection that waited has ended, or once
     * somebody else makes the publication instead: what was not handed out by then need not be, and
     * may be over already. Any thread.
     */
    default boolean isCurrent() {
        return true;
    }

    /**
     * True if an error reaches a publisher that can retry, so the message is rejected rather than
     * queued for an unavailable shard. Not so for wills, messages that were acknowledged before,
     * and QoS 2 of persistent sessions, where a retry would be a duplicate.
     */
    default boolean failsFast() {
        return false;
    }

    /** A receipt that {@link #failsFast}. */
    static Receipt failingFast(Consumer<ReasonCode> whenDone) {
        return new Receipt() {
            @Override
            public void done(ReasonCode outcome) {
                whenDone.accept(outcome);
            }

            @Override
            public boolean failsFast() {
                return true;
            }
        };
    }

    /** MQTT 3.x acknowledges an exceeded quota. A failure makes its publisher keep the message. */
    static ReasonCode quotaAsFailure(ReasonCode outcome) {
        return outcome == ReasonCode.QUOTA_EXCEEDED
                ? ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR
                : outcome;
    }
}
