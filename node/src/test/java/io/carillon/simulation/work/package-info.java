/** Work queues and their workers on simulated nodes. */
package io.carillon.simulation.work;
