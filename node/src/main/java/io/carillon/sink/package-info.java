/**
 * Sinks: what is acknowledged goes on to Kafka, PostgreSQL or a web service. A sink keeps nothing
 * itself: its queues are durable sessions, and the node that leads one passes it on. Read {@link
 * io.carillon.sink.SinkPump}, then {@link io.carillon.sink.Sinks}.
 */
@NullMarked
package io.carillon.sink;

import org.jspecify.annotations.NullMarked;
