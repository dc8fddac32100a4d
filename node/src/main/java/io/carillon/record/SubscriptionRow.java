package io.carillon.record;

import io.carillon.mqtt.packet.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A stored subscription.
 *
 * @param replay null unless its retained replay is pending
 */
public record SubscriptionRow(Subscription subscription, @Nullable ReplayCursor replay) {}
