/** One class per feature: its settings, its clients and its own checks. */
package io.carillon.simulation.random.workload;
