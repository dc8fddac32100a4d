package io.carillon.shard.store;

import org.jspecify.annotations.Nullable;

/**
 * A publisher that numbers its messages, and the route by which they arrive. Each route delivers a
 * message once.
 *
 * @param via a shared subscription, {@code DeduplicationTable.RETAINED}, or null
 */
public record PublishSource(long session, @Nullable String via) {}
