/**
 * Adds messages to the queues of durable sessions, once and in order, and sends them to clients.
 */
@NullMarked
package io.carillon.shard.queue;

import org.jspecify.annotations.NullMarked;
