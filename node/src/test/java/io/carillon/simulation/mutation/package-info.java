/** Measures which planted bugs the simulator finds. */
package io.carillon.simulation.mutation;
