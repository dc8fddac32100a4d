/**
 * An event loop and what its connections share: the inbox for messages from other threads, the
 * flush at the end of a turn, timeouts, memory limits and counters.
 *
 * <p>{@link io.carillon.net.loop.EventLoopDelivery} holds all of these, and {@link
 * io.carillon.net.loop.EventLoopDeliveries} are those of a node. A connection stays on one loop for
 * its lifetime.
 */
@NullMarked
package io.carillon.net.loop;

import org.jspecify.annotations.NullMarked;
