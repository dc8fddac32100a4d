/**
 * Offline sessions that live only on disk. {@link io.carillon.shard.evict.Evictor} moves them out
 * of the heap, and {@link io.carillon.shard.evict.EvictedSessions} loads them when they are needed.
 * All on the shard's loop.
 */
@NullMarked
package io.carillon.shard.evict;

import org.jspecify.annotations.NullMarked;
