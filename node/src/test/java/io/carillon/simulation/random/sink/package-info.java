/** Runs the real sinks on simulated nodes, against model targets. */
package io.carillon.simulation.random.sink;
