/** Budgets for the work that common operations cause. */
package io.carillon.simulation.cost;
