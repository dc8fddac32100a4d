/**
 * An event loop and what its connections share: the inbox of what other threads publish, the flush
 * at the end of a turn, timeouts, memory in common, back-pressure and counts.
 *
 * <p>{@link io.carillon.net.loop.EventLoopDelivery} has all of it; {@link
 * io.carillon.net.loop.EventLoopDeliveries} are those of a node. A connection belongs to one
 * delivery loop for its life.
 */
@NullMarked
package io.carillon.net.loop;

import org.jspecify.annotations.NullMarked;
