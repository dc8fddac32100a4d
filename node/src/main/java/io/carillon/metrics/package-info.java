/**
 * Monitoring: Prometheus metrics, the {@code $SYS} topics, liveness and readiness. Each component
 * keeps its own counters. {@link io.carillon.metrics.Metric} names them, and the node's wiring
 * registers their sources.
 */
@NullMarked
package io.carillon.metrics;

import org.jspecify.annotations.NullMarked;
