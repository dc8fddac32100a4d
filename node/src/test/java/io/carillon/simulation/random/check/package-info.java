/** Guarantees that hold for every workload, judged from the user's side. */
package io.carillon.simulation.random.check;
