/**
 * Sinks forward acknowledged messages to Kafka, PostgreSQL or a web service. A sink's queues are
 * durable sessions, and the node that leads a queue forwards it. Start with {@link
 * io.carillon.sink.SinkPump}, then {@link io.carillon.sink.Sinks}.
 */
@NullMarked
package io.carillon.sink;

import org.jspecify.annotations.NullMarked;
