/** Injects faults, and repairs them as an operator would. */
package io.carillon.simulation.random.fault;
