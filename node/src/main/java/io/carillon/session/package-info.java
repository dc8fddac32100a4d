/**
 * Sessions as pure state machines: each event produces {@link io.carillon.session.Effects}. They
 * use no thread, clock or socket; the time is passed in, and stored queues are read through {@link
 * io.carillon.session.QueueStore}. A durable (persistent) session stores its changes as records. A
 * transient (clean) session lives in memory and ends with its connection.
 */
@NullMarked
package io.carillon.session;

import org.jspecify.annotations.NullMarked;
