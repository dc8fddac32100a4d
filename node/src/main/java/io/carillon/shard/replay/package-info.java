/** Reads streams for {@code $stream/} subscriptions, in clean and persistent sessions alike. */
@NullMarked
package io.carillon.shard.replay;

import org.jspecify.annotations.NullMarked;
