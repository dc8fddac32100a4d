/** What clients and operators observed during a run. */
package io.carillon.simulation.random.history;
