package io.carillon.shard.store;

import org.jspecify.annotations.Nullable;

/**
 * Who numbers, and by which way it comes.
 *
 * @param via the shared subscription by which it comes, {@code DeduplicationTable.RETAINED}, or
 *     null: each brings a message once
 */
public record PublishSource(long session, @Nullable String via) {}
