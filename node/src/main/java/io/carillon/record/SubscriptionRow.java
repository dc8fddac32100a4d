package io.carillon.record;

import io.carillon.mqtt.packet.Subscription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stored subscription.
 *
 * @param replay null unless its retained replay is pending
 * @param stream {@link StreamCursor#INITIAL} unless it reads a stream
 * @param access empty if its client could always read all of it; null if that was not recorded
 */
public record SubscriptionRow(
        Subscription subscription,
        @Nullable ReplayCursor replay,
        StreamCursor stream,
        @Nullable List<AccessPeriod> access) {
    public SubscriptionRow(
            Subscription subscription, @Nullable ReplayCursor replay, StreamCursor stream) {
        this(subscription, replay, stream, null);
    }

    public SubscriptionRow(Subscription subscription, @Nullable ReplayCursor replay) {
        this(subscription, replay, StreamCursor.INITIAL);
    }
}
