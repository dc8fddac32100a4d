/** What a seed draws. */
package io.carillon.simulation.random.plan;
