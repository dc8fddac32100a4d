package io.carillon.shard.store;

import org.jspecify.annotations.Nullable;

/**
 * A publisher that numbers its messages, and the route by which they come.
 *
 * @param via the shared subscription by which it comes, {@code DeduplicationTable.RETAINED}, or
 *     null: each brings a message once
 */
public record PublishSource(long session, @Nullable String via) {}
