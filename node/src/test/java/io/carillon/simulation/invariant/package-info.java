/** Checks of the nodes' internal state, which need no fault to reveal a bug. */
package io.carillon.simulation.invariant;
