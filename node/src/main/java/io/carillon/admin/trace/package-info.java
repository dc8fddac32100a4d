/**
 * Live tracing of this node. {@link io.carillon.admin.trace.Watchers} makes event loops and shards
 * report packets and decisions. {@link io.carillon.admin.trace.Traces} buffers them for each trace,
 * and {@link io.carillon.admin.trace.TrafficMeter} finds the busiest clients and topics.
 */
@NullMarked
package io.carillon.admin.trace;

import org.jspecify.annotations.NullMarked;
