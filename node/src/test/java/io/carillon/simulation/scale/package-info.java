/** Clusters of up to 100 simulated nodes: how they start, fail and divide their work. */
package io.carillon.simulation.scale;
