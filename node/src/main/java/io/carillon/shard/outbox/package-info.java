/** Messages that a shard stores and later publishes itself. */
@NullMarked
package io.carillon.shard.outbox;

import org.jspecify.annotations.NullMarked;
