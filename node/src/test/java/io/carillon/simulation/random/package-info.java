/**
 * Runs the broker with configurations, workloads and faults that a seed draws. Read {@code Run}
 * first.
 */
package io.carillon.simulation.random;
