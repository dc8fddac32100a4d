/** Puts messages into the queues of durable sessions, once and in order, and sends them on. */
@NullMarked
package io.carillon.shard.queue;

import org.jspecify.annotations.NullMarked;
