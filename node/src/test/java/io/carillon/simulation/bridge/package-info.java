/** Bridges between two simulated brokers, over slow and bad links. */
package io.carillon.simulation.bridge;
