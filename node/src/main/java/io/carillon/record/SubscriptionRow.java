package io.carillon.record;

import io.carillon.mqtt.packet.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A stored subscription.
 *
 * @param replay null unless its retained replay is pending
 * @param stream {@link StreamCursor#INITIAL} unless it reads a stream
 */
public record SubscriptionRow(
        Subscription subscription, @Nullable ReplayCursor replay, StreamCursor stream) {
    public SubscriptionRow(Subscription subscription, @Nullable ReplayCursor replay) {
        this(subscription, replay, StreamCursor.INITIAL);
    }
}
